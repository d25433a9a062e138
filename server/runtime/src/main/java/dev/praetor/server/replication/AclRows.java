package dev.praetor.server.replication;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Helpers shared by policy, role and token replication. */
final class AclRows {

    private AclRows() {}

    /** IDs are case-insensitive. */
    static String key(String id) {
        return id.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the content to compare for a token or role. The hash joins its fields without separators, so it cannot tell
     * the service identity {@code web} in {@code dc1} from the node identity with the same names.
     *
     * @param unhashed the fields that the hash does not cover
     */
    static @Nullable Bytes content(
            @Nullable Bytes hash,
            @Nullable List<ACLServiceIdentity> services,
            @Nullable List<ACLNodeIdentity> nodes,
            String unhashed) {
        if (hash == null) {
            return null;
        }
        StringBuilder content = new StringBuilder(HexFormat.of().formatHex(hash.array())).append(unhashed);
        orEmpty(services)
                .forEach(each -> content.append(' ').append(each.serviceName()).append(orEmpty(each.datacenters())));
        orEmpty(nodes).forEach(each -> content.append(' ').append(each.nodeName()));
        return Bytes.wrap(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    static <R> List<R> all(StateSnapshot state, Table<R> table) {
        return state.table(table).rows().prefix(new byte[0]).toList();
    }

    /** Returns the keys of existing rows whose names conflict with the rows to be written. */
    static <R> List<String> nameConflicts(
            StateSnapshot state,
            Table<R> table,
            Index<R> byName,
            List<R> written,
            Function<R, String> name,
            Function<R, String> id) {
        List<String> keys = new ArrayList<>();
        for (R row : written) {
            R sameName = state.table(table).rows(byName).get(AclTables.key(name.apply(row)));
            if (sameName != null && !id.apply(sameName).equalsIgnoreCase(id.apply(row))) {
                keys.add(key(id.apply(sameName)));
            }
        }
        return keys;
    }
}
