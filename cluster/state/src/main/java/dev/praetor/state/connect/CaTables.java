package dev.praetor.state.connect;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationCodec;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.connect.CAConsulProviderStateCodec;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The CA's tables. */
public final class CaTables {

    private static final byte[] CONFIG_KEY = new KeyBuilder().build();

    public static final Table<CARoot> ROOTS = new Table<>(
            25,
            "connect-ca-roots",
            ClusterVersion.V4,
            RowCodec.of(CARootCodec.INSTANCE),
            root -> key(root.id()),
            root -> root.raftIndex().modifyIndex());

    public static final Table<CAConfiguration> CONFIG = new Table<>(
            26,
            "connect-ca-config",
            ClusterVersion.V4,
            RowCodec.of(CAConfigurationCodec.INSTANCE),
            _ -> CONFIG_KEY,
            config -> config.raftIndex().modifyIndex());

    /** The keys of the built-in provider. */
    public static final Table<CAConsulProviderState> PROVIDER_STATES = new Table<>(
            27,
            "connect-ca-builtin",
            ClusterVersion.V4,
            RowCodec.of(CAConsulProviderStateCodec.INSTANCE),
            state -> key(state.id()),
            state -> state.raftIndex().modifyIndex());

    private CaTables() {}

    static byte[] key(String id) {
        return new KeyBuilder().text(id).build();
    }

    /** Returns the configuration, or null before the CA's first use. */
    public static @Nullable CAConfiguration config(StateReader state) {
        return state.table(CONFIG).rows().get(CONFIG_KEY);
    }

    /** Returns the roots, sorted by ID. */
    public static List<CARoot> roots(StateReader state) {
        return state.table(ROOTS).rows().prefix(new byte[0]).toList();
    }

    public static @Nullable CARoot activeRoot(StateReader state) {
        return roots(state).stream().filter(CARoot::active).findFirst().orElse(null);
    }

    /** Returns the trust domain, or null until there is a root. It changes only together with {@link #ROOTS}. */
    public static @Nullable String trustDomain(StateReader state) {
        CAConfiguration config = config(state);
        return config == null
                        || config.clusterId().isEmpty()
                        || state.table(ROOTS).rows().size() == 0
                ? null
                : config.trustDomain();
    }

    public static @Nullable CAConsulProviderState providerState(StateReader state, String id) {
        return state.table(PROVIDER_STATES).rows().get(key(id));
    }

    /** Returns the index that a {@link CARequest} must carry: that of the last change to any of these tables. */
    public static @Unsigned long version(StateReader state) {
        return Math.max(
                state.table(ROOTS).lastChange(),
                Math.max(
                        state.table(CONFIG).lastChange(),
                        state.table(PROVIDER_STATES).lastChange()));
    }
}
