package dev.praetor.state.acl;

import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists all rows of an ACL table.
 *
 * @param secondaryIndex the secondary index to sort by; {@code null} for the primary key
 */
public record ListAclRows<R>(Table<R> table, @Nullable Index<R> secondaryIndex) implements Query<List<R>> {

    public ListAclRows(Table<R> table) {
        this(table, null);
    }

    @Override
    public Indexed<List<R>> run(StateSnapshot snapshot) {
        TableVersion<R> version = snapshot.table(table);
        OrderedTree<R> ordered = secondaryIndex == null ? version.rows() : version.rows(secondaryIndex);
        List<R> rows = new ArrayList<>(ordered.prefix(new byte[0]).toList());
        rows.replaceAll(row -> GetAclRow.resolveLinks(snapshot, row));
        return snapshot.indexed(LinkedTables.index(snapshot, table), List.copyOf(rows));
    }

    @Override
    public Interest interest() {
        return LinkedTables.interest(table);
    }
}
