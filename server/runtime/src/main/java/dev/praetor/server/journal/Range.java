package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.Unsigned;

/**
 * A range of positions and the direction in which to read it.
 *
 * @param from inclusive
 * @param to exclusive
 */
public record Range(Position from, Position to, boolean newestFirst) {

    /** Returns the records above {@code since}, up to and including {@code until}. */
    public static Range of(@Unsigned long since, @Unsigned long until, boolean newestFirst) {
        return new Range(Position.after(since), Position.after(until), newestFirst);
    }

    /** Returns the part that remains after reading the record at a position. */
    public Range resumeAfter(Position last) {
        return newestFirst ? intersect(from, last) : intersect(last.next(), to);
    }

    /** Returns the part above {@code since}, up to and including {@code until}. */
    Range within(@Unsigned long since, @Unsigned long until) {
        return intersect(Position.after(since), Position.after(until));
    }

    private Range intersect(Position otherFrom, Position otherTo) {
        return new Range(
                from.compareTo(otherFrom) > 0 ? from : otherFrom,
                to.compareTo(otherTo) < 0 ? to : otherTo,
                newestFirst);
    }

    boolean contains(HistoryRecord record) {
        return !from.follows(record) && to.follows(record);
    }

    boolean isEmpty() {
        return from.compareTo(to) >= 0;
    }
}
