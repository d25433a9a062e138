package dev.praetor.server.replication;

import dev.praetor.base.time.Backoff;
import java.time.Duration;

/**
 * Rate limit and backoff for replication rounds: a burst of five, then one per second, with exponential backoff after
 * failures (semantics.md 11.12). The maximum backoff is shorter than specified there, so that replicas catch up soon
 * after the primary returns. Immutable and pure: the caller passes monotonic clock readings.
 *
 * @param freeNanos when the next round could start at a steady rate of one per second
 * @param failures the number of consecutive failed rounds
 * @param first the delay after the first failure; doubles with each further failure, up to 16 s
 */
public record Pacing(long freeNanos, int failures, Duration first) {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int BURST = 5;
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(16);

    /** Returns the initial pacing for policies, roles and tokens. */
    public static Pacing forAcls(long nowNanos) {
        return new Pacing(nowNanos, 0, Duration.ofSeconds(2));
    }

    /** Returns the initial pacing for all other kinds. */
    public static Pacing standard(long nowNanos) {
        return new Pacing(nowNanos, 0, Duration.ofSeconds(1));
    }

    /** Returns the delay before the next round, which may be zero. */
    public Duration untilNext(long nowNanos) {
        long waitNanos = freeNanos - (BURST - 1) * INTERVAL_NANOS - nowNanos;
        Duration rateLimitDelay = Duration.ofNanos(Math.max(0, waitNanos));
        Duration delay = backoff();
        return delay.compareTo(rateLimitDelay) > 0 ? delay : rateLimitDelay;
    }

    private Duration backoff() {
        return failures == 0 ? Duration.ZERO : new Backoff(first, MAX_BACKOFF).exact(failures);
    }

    /** Returns the pacing after a round starts. */
    public Pacing started(long nowNanos) {
        long from = freeNanos - nowNanos > 0 ? freeNanos : nowNanos;
        return new Pacing(from + INTERVAL_NANOS, failures, first);
    }

    /** Returns the pacing after a round succeeds. */
    public Pacing succeeded() {
        return new Pacing(freeNanos, 0, first);
    }

    /** Returns the pacing after a round fails. */
    public Pacing failed() {
        return new Pacing(freeNanos, failures + 1, first);
    }
}
