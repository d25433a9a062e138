package dev.praetor.state.acl;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;
import java.util.List;

/** The tables that an ACL read depends on. Tokens and roles are returned with the current names of their links. */
final class LinkedTables {

    private LinkedTables() {}

    /** The index of the last change that may have affected the rows of a table. */
    static @Unsigned long index(StateSnapshot snapshot, Table<?> table) {
        @Unsigned long index = 0;
        for (Table<?> each : of(table)) {
            index = Math.max(index, snapshot.table(each).lastChange());
        }
        return index;
    }

    static Interest interest(Table<?> table) {
        return new Interest.AnyOf(of(table).stream()
                .<Interest>map(each -> each.interest(Scope.LOCAL))
                .toList());
    }

    private static List<Table<?>> of(Table<?> table) {
        if (table.equals(AclTables.TOKENS)) {
            return List.of(table, AclTables.ROLES, AclTables.POLICIES);
        }
        return table.equals(AclTables.ROLES) ? List.of(table, AclTables.POLICIES) : List.of(table);
    }
}
