package dev.praetor.state.table;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The number of a table's rows that meet a condition. Like an index, it follows every write and is not stored. */
public final class RowCount<R> {

    private final int position;
    private final Predicate<R> condition;

    RowCount(int position, Predicate<R> condition) {
        this.position = position;
        this.condition = condition;
    }

    /** Returns its position among the table's counts. */
    int position() {
        return position;
    }

    /** Returns what a row adds to the count. */
    int of(@Nullable R row) {
        return row != null && condition.test(row) ? 1 : 0;
    }
}
