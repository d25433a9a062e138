package dev.praetor.server.replication;

import dev.praetor.base.Lists;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Helpers shared by policy, role and token replication. */
final class AclRows {

    private AclRows() {}

    /** IDs are case-insensitive. */
    static String key(String id) {
        return id.toLowerCase(Locale.ROOT);
    }

    static <R> List<R> all(StateSnapshot state, Table<R> table) {
        return state.table(table).rows().prefix(new byte[0]).toList();
    }

    /**
     * Returns why a token or role cannot take new links yet, or an empty string. A missing policy would be ignored,
     * including its deny rules. That is harmless for the moment that it normally takes to arrive, but not while it fails.
     */
    static String missingLink(
            StateSnapshot state, Table<?> table, @Nullable List<ACLLink> stored, @Nullable List<ACLLink> written) {
        Set<String> kept =
                Lists.orEmpty(stored).stream().map(link -> key(link.id())).collect(Collectors.toSet());
        return Lists.orEmpty(written).stream()
                .map(link -> key(link.id()))
                .filter(id -> !kept.contains(id) && state.table(table).rows().get(AclTables.key(id)) == null)
                .map(id -> "it links to " + id + ", which has not been replicated")
                .findFirst()
                .orElse("");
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
