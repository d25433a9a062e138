package dev.praetor.state;

import dev.praetor.state.table.Change;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The old and new versions of the rows that one or more commands touched, in write order. A row appears once per write.
 * Immutable.
 */
public final class ChangeSet {

    public static final ChangeSet EMPTY = new ChangeSet(List.of());

    private final List<Change<?>> changes;

    private ChangeSet(List<Change<?>> changes) {
        this.changes = changes;
    }

    /** Wraps a list, which the caller must not modify afterwards. */
    public static ChangeSet of(List<Change<?>> changes) {
        return changes.isEmpty() ? EMPTY : new ChangeSet(changes);
    }

    /** Concatenates the changes of several commands. */
    public static ChangeSet merged(List<ChangeSet> parts) {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        List<Change<?>> all = new ArrayList<>();
        for (ChangeSet part : parts) {
            all.addAll(part.changes);
        }
        return of(all);
    }

    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns all changes. The caller must not modify the list. */
    public List<Change<?>> changes() {
        return changes;
    }

    /** Visits the changes of one table, in order. */
    @SuppressWarnings("unchecked") // the table determines the row type
    public <R> void forEach(Table<R> table, Consumer<Change<R>> visitor) {
        for (Change<?> change : changes) {
            if (change.table() == table) {
                visitor.accept((Change<R>) change);
            }
        }
    }
}
