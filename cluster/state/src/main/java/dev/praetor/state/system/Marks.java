package dev.praetor.state.system;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the index that a query about one subject reports. A <em>subject</em> is the thing that the query names, such
 * as a service, node or session. Its {@link Mark} is the index at which that query's result last changed.
 *
 * <p>The highest modify index of the result's rows would not do: when an instance is deleted, the result changes but no
 * remaining row does, so blocking queries would miss it. Instead, every command ends by raising the marks of the
 * subjects that it touched to its own index, which also wakes their watchers.
 *
 * <p>The mark of a deleted subject is removed later ({@link Extinction}). A subject without a mark reports the
 * <em>floor</em>, which is at least as high as every removed mark, so its index never goes backward.
 */
public final class Marks {

    private Marks() {}

    /** Returns the index for one kind of query about a lowercase subject. */
    public static @Unsigned long index(StateReader state, Scope scope, MarkKind kind, String name) {
        Mark mark = state.table(SystemTables.MARKS).rows().get(SystemTables.markKey(scope, kind, name));
        return mark == null ? Counters.marksFloor(state) : mark.index();
    }

    /**
     * Returns the local subjects whose marks have risen since an index, in time that follows their number. Returns
     * {@code null} if there are more than a limit, or if some may have been removed.
     */
    public static @Nullable Set<String> raisedSince(
            StateReader state, @Unsigned long index, int limit, MarkKind... kinds) {
        Set<String> names = new HashSet<>();
        for (MarkKind kind : kinds) {
            Cursor<Mark> marks = state.table(SystemTables.MARKS)
                    .rows()
                    .prefix(new KeyBuilder().raw(kind.code()).build(), index + 1);
            while (names.size() <= limit && marks.next()) {
                if (marks.value().index() > index) {
                    names.add(marks.value().name());
                }
            }
        }
        return names.size() > limit || Counters.marksFloor(state) > index ? null : names;
    }
}
