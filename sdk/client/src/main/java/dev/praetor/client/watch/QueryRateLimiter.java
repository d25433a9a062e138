package dev.praetor.client.watch;

import java.time.Duration;

/**
 * A token bucket that paces a watch's queries, with a burst of two and a rate of one per second. The first changes
 * arrive immediately, and a key that is written a thousand times per second costs one read per second. Confined to the
 * client thread.
 */
final class QueryRateLimiter {

    private static final long REFILL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long BURST = 2;

    /** The time at which the bucket is, or was, exactly empty. */
    private long emptyAt;

    QueryRateLimiter(long now) {
        emptyAt = now - BURST * REFILL_NANOS;
    }

    /** Takes a token and returns how long to wait before sending the query. */
    Duration acquire(long now) {
        long oldest = now - BURST * REFILL_NANOS;
        emptyAt = (emptyAt - oldest < 0 ? oldest : emptyAt) + REFILL_NANOS;
        // The reads after this client's own writes do not wait, so they must not run up a debt.
        emptyAt = now + Math.min(emptyAt - now, REFILL_NANOS);
        return Duration.ofNanos(Math.max(0, emptyAt - now));
    }
}
