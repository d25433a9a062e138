package dev.praetor.base.time;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Chooses the index and the delay of the next query in a loop of blocking queries. Owned by that loop, which passes the
 * time and randomness.
 *
 * <p>A loop can fail in two ways. It spins if its queries do not block, so an index of 0 becomes 1, and a query that
 * returns early with the same index is followed by a pause. It misses changes if its index is ahead of the servers',
 * as after a restore, so it reads the current state again after a lower index or a failure.
 *
 * <p>A loop may also limit its rate. That interval counts from the start of a blocking query, not from its response. So
 * a query that has blocked for long enough is repeated at once, and only frequent changes are delayed.
 */
public final class QueryPacing {

    private static final Duration SAME_INDEX_INTERVAL = Duration.ofSeconds(1);

    private final Backoff backoff;
    private long index;
    private int failures;

    public QueryPacing(Backoff backoff) {
        this.backoff = backoff;
    }

    /** Returns the index to send after a query for {@code sent} has returned {@code returned}. Both are unsigned. */
    public static long nextIndex(long sent, long returned) {
        long next = returned == 0 ? 1 : returned;
        return Long.compareUnsigned(next, sent) < 0 ? 0 : next;
    }

    /** Returns the index for the next query; 0 reads the current state without blocking. */
    public long index() {
        return index;
    }

    /** Returns the number of failures since the last response. */
    public int failures() {
        return failures;
    }

    /**
     * Records a response that took {@code elapsed}, and returns the delay before the next query.
     *
     * @param minInterval the minimum time from the start of one blocking query to the start of the next
     */
    public Duration responded(long returned, Duration elapsed, Duration minInterval) {
        long sent = index;
        index = nextIndex(sent, returned);
        failures = 0;
        Duration delay = sent != 0 && elapsed.compareTo(minInterval) < 0 ? minInterval.minus(elapsed) : Duration.ZERO;
        boolean early = index == sent && elapsed.compareTo(SAME_INDEX_INTERVAL) < 0;
        return early && delay.compareTo(SAME_INDEX_INTERVAL) < 0 ? SAME_INDEX_INTERVAL : delay;
    }

    /** Records a failure, resets the index, and returns the delay before the retry. */
    public Duration failed(RandomGenerator random) {
        index = 0;
        return failedKeepingIndex(random);
    }

    /** Like {@link #failed}, for stale queries whose result a lagging server must not take back in time. */
    public Duration failedKeepingIndex(RandomGenerator random) {
        failures++;
        return backoff.jittered(failures, random);
    }

    /** Forgets the index and the failures. */
    public void reset() {
        index = 0;
        failures = 0;
    }
}
