package dev.praetor.server.replication;

import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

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
