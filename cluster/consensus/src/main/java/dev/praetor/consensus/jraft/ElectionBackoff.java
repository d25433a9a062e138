package dev.praetor.consensus.jraft;

import dev.praetor.base.time.Backoff;
import java.time.Duration;

/**
 * Decides how much random delay is added to the election timeout. Terms in quick succession mean that votes are split
 * or leaders do not last, so members should campaign less often and further apart. Failed pre-votes start no term, so
 * a cluster that regains its quorum elects a leader as quickly as ever. Pure.
 *
 * @param term the last observed term
 * @param sinceNanos when that term was first observed, on a monotonic clock
 * @param elections the number of recent elections at that time
 */
record ElectionBackoff(long term, long sinceNanos, int elections) {

    static final Duration MIN_JITTER = Duration.ofMillis(50);

    /** A failover with one split vote causes no backoff. */
    private static final int FREE_ELECTIONS = 2;

    /** The jitter then grows to 1, 2 and 4 election timeouts. */
    private static final int MAX_ELECTIONS = FREE_ELECTIONS + 3;

    /** One election is forgotten each time a term lasts this many election timeouts. */
    private static final int DECAY_TIMEOUTS = 20;

    static ElectionBackoff initial(long term, long nowNanos) {
        return new ElectionBackoff(term, nowNanos, 0);
    }

    /** Records the current term. Skipped terms count as one election, because this member took no part in them. */
    ElectionBackoff observe(long currentTerm, long nowNanos, Duration timeout) {
        if (currentTerm <= term) {
            return this;
        }
        return new ElectionBackoff(
                currentTerm, nowNanos, Math.min(MAX_ELECTIONS, recentElections(nowNanos, timeout) + 1));
    }

    /** Returns the upper bound of the random delay. */
    Duration jitter(long nowNanos, Duration timeout) {
        int excess = recentElections(nowNanos, timeout) - FREE_ELECTIONS;
        if (excess <= 0) {
            return MIN_JITTER;
        }
        Duration jitter = new Backoff(timeout, timeout.multipliedBy(4)).exact(excess);
        return jitter.compareTo(MIN_JITTER) < 0 ? MIN_JITTER : jitter;
    }

    private int recentElections(long nowNanos, Duration timeout) {
        long forgotten = (nowNanos - sinceNanos) / (timeout.toNanos() * DECAY_TIMEOUTS);
        return Math.clamp(elections - forgotten, 0, elections);
    }
}
