package dev.praetor.state.acl;

import dev.praetor.base.Bytes;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lists the rows of an ACL table.
 *
 * @param secondaryIndex the secondary index to sort by; {@code null} for the primary key
 * @param prefix the start of the keys to visit
 * @param filter selects rows before their links are resolved, and again afterwards, when dangling links are gone. Must be a
 *     record, so that equal queries share their evaluation
 */
public record ListAclRows<R>(
        Table<R> table,
        @Nullable Index<R> secondaryIndex,
        Bytes prefix,
        @Nullable Predicate<R> filter) implements Query<List<R>> {

    public ListAclRows(Table<R> table) {
        this(table, null);
    }

    public ListAclRows(Table<R> table, @Nullable Index<R> secondaryIndex) {
        this(table, secondaryIndex, null);
    }

    public ListAclRows(Table<R> table, @Nullable Index<R> secondaryIndex, @Nullable Predicate<R> filter) {
        this(table, secondaryIndex, Bytes.EMPTY, filter);
    }

    @Override
    public Indexed<List<R>> run(StateSnapshot snapshot) {
        TableVersion<R> version = snapshot.table(table);
        OrderedTree<R> ordered = secondaryIndex == null ? version.rows() : version.rows(secondaryIndex);
        List<R> rows = new ArrayList<>();
        Cursor<R> stored = ordered.prefix(prefix.array());
        while (stored.next()) {
            if (filter == null || filter.test(stored.value())) {
                rows.add(GetAclRow.resolveLinks(snapshot, stored.value()));
            }
        }
        if (filter != null) {
            rows.removeIf(filter.negate());
        }
        return snapshot.indexed(LinkedTables.index(snapshot, table), List.copyOf(rows));
    }

    @Override
    public Interest interest() {
        return LinkedTables.interest(table);
    }
}
