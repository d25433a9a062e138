package dev.praetor.server.history;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * The time at which an index was reached. Also covers all indexes since the previous entry.
 *
 * @param millis epoch milliseconds
 * @param exact whether the time is exact rather than an upper bound
 */
@GoStruct("Moment")
record Moment(@Unsigned long index, long millis, boolean exact) {

    /** Returns whether a later time is equivalent at the given resolution. */
    boolean isEquivalentTo(long later, boolean laterExact, long resolution) {
        return exact == laterExact && Math.floorDiv(millis, resolution) == Math.floorDiv(later, resolution);
    }
}
