package dev.praetor.base.time;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Delays that double with each consecutive failure, up to a limit. Pure: the caller counts the failures and passes the
 * randomness.
 *
 * @param first the delay after the first failure
 * @param max the longest delay before jitter; it also limits the first
 */
public record Backoff(Duration first, Duration max) {

    public Backoff {
        if (first.isNegative() || max.isNegative()) {
            throw new IllegalArgumentException("backoff delays must not be negative: " + first + ", " + max);
        }
    }

    /**
     * Returns the delay without jitter, for a caller that retries alone or whose timing is specified. A count below 1
     * is treated as 1.
     */
    public Duration exact(long failures) {
        long doublings = Math.max(1, failures) - 1;
        long nanos = first.toNanos();
        return doublings >= Long.numberOfLeadingZeros(nanos)
                ? max
                : Duration.ofNanos(Math.min(nanos << doublings, max.toNanos()));
    }

    /** Returns the delay plus up to 50%, so that callers that fail together do not retry together. */
    public Duration jittered(long failures, RandomGenerator random) {
        Duration delay = exact(failures);
        return delay.plusNanos(jitter(delay, random));
    }

    /** Returns between half and all of the delay, for a caller that must never wait longer than {@link #max}. */
    public Duration jitteredBelow(long failures, RandomGenerator random) {
        Duration delay = exact(failures);
        return delay.dividedBy(2).plusNanos(jitter(delay, random));
    }

    private static long jitter(Duration delay, RandomGenerator random) {
        return random.nextLong(Math.max(1, delay.toNanos() / 2));
    }
}
