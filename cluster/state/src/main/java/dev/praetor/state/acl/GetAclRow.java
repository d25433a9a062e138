package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import org.jspecify.annotations.Nullable;

/**
 * Reads one ACL row, or null. The result's index covers the table and the tables that the row can link to.
 *
 * @param secondaryIndex the secondary index to use; {@code null} for the primary key
 * @param name the ID, name or secret
 */
public record GetAclRow<R>(Table<R> table, @Nullable Index<R> secondaryIndex, String name)
        implements Query<@Nullable R> {

    @Override
    public Indexed<@Nullable R> run(StateSnapshot snapshot) {
        R row = secondaryIndex == null
                ? snapshot.table(table).rows().get(AclTables.key(name))
                : snapshot.table(table).rows(secondaryIndex).get(key());
        long index = LinkedTables.index(snapshot, table);
        return row == null ? snapshot.absent(index) : snapshot.indexed(index, resolveLinks(snapshot, row));
    }

    @SuppressWarnings("ReferenceEquality") // indexes are constants
    private byte[] key() {
        return secondaryIndex == AclTables.TOKENS_BY_SECRET ? AclTables.secretKey(name) : AclTables.key(name);
    }

    /** Returns the row with its links resolved to current names. */
    @SuppressWarnings("unchecked") // the row keeps its type
    static <R> R resolveLinks(StateReader state, R row) {
        return switch (row) {
            case ACLToken token -> (R) Links.resolve(state, token);
            case ACLRole role -> (R) Links.resolve(state, role);
            default -> row;
        };
    }

    @Override
    public Interest interest() {
        return LinkedTables.interest(table);
    }

    /** Omits the name, which may be a secret. */
    @Override
    public String toString() {
        return "GetAclRow[" + table + "]";
    }
}
