package dev.praetor.state.peering;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringCertificate;
import dev.praetor.model.peering.PeeringCertificateCodec;
import dev.praetor.model.peering.PeeringCodec;
import dev.praetor.model.peering.PeeringSecrets;
import dev.praetor.model.peering.PeeringSecretsCodec;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.peering.TrustBundleCodec;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The peering tables. Imported services are in {@link dev.praetor.state.catalog.ImportedCatalog}. */
public final class PeeringTables {

    public static final Table<Peering> PEERINGS = new Table<>(
            33,
            "peering",
            ClusterVersion.V4,
            RowCodec.of(PeeringCodec.INSTANCE),
            peering -> key(peering.name()),
            Peering::modifyIndex);

    private static final Index<Peering> BY_ID = PEERINGS.index(peering -> key(peering.id()));

    public static final Table<TrustBundle> BUNDLES = new Table<>(
            34,
            "peering-trust-bundles",
            ClusterVersion.V4,
            RowCodec.of(TrustBundleCodec.INSTANCE),
            bundle -> key(bundle.peerName()),
            TrustBundle::modifyIndex);

    public static final Table<PeeringSecrets> SECRETS = new Table<>(
            35,
            "peering-secrets",
            ClusterVersion.V4,
            RowCodec.of(PeeringSecretsCodec.INSTANCE),
            secrets -> key(secrets.peeringId()),
            _ -> 0);

    /** Has at most one row. User snapshots omit it, and the leader issues a new certificate after a restore. */
    public static final Table<PeeringCertificate> CERTIFICATE = new Table<>(
            36,
            "peering-certificate",
            ClusterVersion.V4,
            RowCodec.of(PeeringCertificateCodec.INSTANCE),
            _ -> Scope.LOCAL.prefix(),
            _ -> 0);

    private PeeringTables() {}

    static byte[] key(String name) {
        return new KeyBuilder().name(name).build();
    }

    /** Returns all peerings, by name. */
    public static List<Peering> all(StateReader state) {
        return state.table(PEERINGS).rows().prefix(new byte[0]).toList();
    }

    public static @Nullable Peering byName(StateReader state, String name) {
        return state.table(PEERINGS).rows().get(key(name));
    }

    public static @Nullable Peering byId(StateReader state, String id) {
        return state.table(PEERINGS).rows(BY_ID).get(key(id));
    }

    public static @Nullable TrustBundle bundle(StateReader state, String peer) {
        return state.table(BUNDLES).rows().get(key(peer));
    }

    /** Returns a peering's secrets, which are all empty if it has none. */
    public static PeeringSecrets secrets(StateReader state, String id) {
        PeeringSecrets stored = state.table(SECRETS).rows().get(key(id));
        return stored == null ? new PeeringSecrets(id, "", "", "") : stored;
    }

    public static @Nullable PeeringCertificate certificate(StateReader state) {
        return state.table(CERTIFICATE).rows().first();
    }

    /** Returns whether a restore brought peerings or imported services that the next peering command will load. */
    public static boolean hasRestoredRecords(StateReader state) {
        return Stream.of(RecordType.PEERING, RecordType.REGISTER)
                .anyMatch(type -> state.table(KeptTables.KEPT).rows().hasPrefix(KeptTables.prefix(type.number())));
    }
}
