package dev.praetor.server.history;

import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps Raft indexes to the times they were reached, with a resolution of one second for an hour, one minute for a day
 * and 15 minutes for 30 days. Times are epoch milliseconds and may jump. Holds about 8,000 entries regardless of load.
 * Pure; not thread-safe.
 */
final class IndexTimes {

    private static final long SECOND = Duration.ofSeconds(1).toMillis();
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long QUARTER_HOUR = Duration.ofMinutes(15).toMillis();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long RETENTION = Duration.ofDays(30).toMillis();

    /** The number of insertions between compactions, which merge entries that are too close together for their age. */
    private static final int COMPACTION_INTERVAL = 1024;

    /** A hard limit, above the total of all resolutions, in case the clock jumps back and forth. */
    private static final int MAX_ENTRIES = 16_384;

    private List<Moment> moments = new ArrayList<>();
    private int untilCompaction = COMPACTION_INTERVAL;

    IndexTimes() {}

    /** Resumes from saved entries. */
    IndexTimes(List<Moment> saved) {
        moments.addAll(saved);
    }

    /** Returns all entries in index order. */
    List<Moment> moments() {
        return List.copyOf(moments);
    }

    /**
     * Records that an index was reached. Ignores indexes that were reached earlier.
     *
     * @param exact whether the time is exact rather than an upper bound
     */
    void reached(@Unsigned long index, long now, boolean exact) {
        if (moments.isEmpty()) {
            moments.add(new Moment(index - 1, now, false));
        }
        Moment last = moments.getLast();
        if (Long.compareUnsigned(index, last.index()) <= 0) {
            return;
        }
        if (last.isEquivalentTo(now, exact, SECOND)) {
            moments.removeLast();
        }
        moments.add(new Moment(index, now, exact));
        untilCompaction--;
        if (untilCompaction == 0) {
            compact(now);
        }
    }

    private void compact(long now) {
        untilCompaction = COMPACTION_INTERVAL;
        List<Moment> retained = new ArrayList<>();
        int from = Math.max(0, moments.size() - MAX_ENTRIES);
        boolean dropped = from > 0;
        for (int at = from; at < moments.size(); at++) {
            Moment instant = moments.get(at);
            Moment next = at + 1 < moments.size() ? moments.get(at + 1) : null;
            if (next != null && now - instant.millis() > RETENTION) {
                dropped = true;
            } else if (next == null
                    || !instant.isEquivalentTo(next.millis(), next.exact(), resolution(now - instant.millis()))) {
                retained.add(instant);
            }
        }
        if (dropped) {
            // The first entry now also covers the dropped indexes.
            Moment first = retained.getFirst();
            retained.set(0, new Moment(first.index(), first.millis(), false));
        }
        moments = retained;
    }

    private static long resolution(long age) {
        if (age <= HOUR) {
            return SECOND;
        }
        return age <= DAY ? MINUTE : QUARTER_HOUR;
    }

    /** Returns when an index was reached, or {@code null} if it has not been reached yet. */
    @Nullable
    Moment of(@Unsigned long index) {
        int position = Collections.binarySearch(
                moments, new Moment(index, 0, false), (one, other) -> Long.compareUnsigned(one.index(), other.index()));
        int found = position < 0 ? -position - 1 : position;
        return found < moments.size() ? moments.get(found) : null;
    }
}
