package dev.praetor.state.table;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One row of a table, before and after.
 *
 * @param before null when the row is new
 * @param after null when the row was deleted
 */
public record Change<R>(
        Table<R> table, @Nullable R before, @Nullable R after) {

    /** Returns the new row, or the old one if it was deleted. */
    public R row() {
        return Objects.requireNonNull(after == null ? before : after);
    }

    /** Visits the interests that this change touches. A key also touches its prefixes, which are not visited. */
    public void forEachInterest(Consumer<Interest> visitor) {
        table.forEachInterest(this, visitor);
    }
}
