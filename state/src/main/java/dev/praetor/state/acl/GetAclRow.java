package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import org.jspecify.annotations.Nullable;

/**
 * One row of a table of access control, null when there is none. Its index is that of the table and of the tables that the row can link to.
 *
 * @param order another order than that of the table's own keys, by which the row is looked up; {@code null} for those
 * @param name the ID, name or secret
 */
public record GetAclRow<R>(Table<R> table, @Nullable Index<R> order, String name) implements Query<@Nullable R> {

    @Override
    public Indexed<@Nullable R> run(StateSnapshot snapshot) {
        R row = order == null
                ? snapshot.table(table).rows().get(AclTables.key(name))
                : snapshot.table(table).rows(order).get(key());
        long index = LinkedTables.index(snapshot, table);
        return row == null ? snapshot.absent(index) : snapshot.indexed(index, linked(snapshot, row));
    }

    @SuppressWarnings("ReferenceEquality") // an order is one of the constants
    private byte[] key() {
        return order == AclTables.TOKENS_BY_SECRET ? AclTables.secretKey(name) : AclTables.key(name);
    }

    /** A row with the present names of what it links to. */
    @SuppressWarnings("unchecked") // the row keeps its type
    static <R> R linked(StateReader state, R row) {
        return switch (row) {
            case ACLToken token -> (R) Links.resolved(state, token);
            case ACLRole role -> (R) Links.resolved(state, role);
            default -> row;
        };
    }

    @Override
    public Interest interest() {
        return LinkedTables.interest(table);
    }

    /** Names the table only: the name may be a secret. */
    @Override
    public String toString() {
        return "GetAclRow[" + table + "]";
    }
}
