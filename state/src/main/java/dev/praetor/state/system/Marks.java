package dev.praetor.state.system;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;

/**
 * Tracks query indexes per subject. Every command ends by raising the marks of the subjects it touched to its own
 * index. A query returns its subject's mark, and the marks in a change set determine which queries to evaluate again. A
 * result therefore changes exactly when its index increases.
 */
public final class Marks {

    private Marks() {}

    /** Returns the index for one kind of query about a lowercase subject. */
    public static @Unsigned long index(StateReader state, Scope scope, MarkKind kind, String name) {
        Mark mark = state.table(SystemTables.MARKS).rows().get(SystemTables.markKey(scope, kind, name));
        return mark == null ? Counters.marksFloor(state) : mark.index();
    }
}
