package dev.praetor.client.watch;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The delay doubles up to a limit, and each wait is between half and all of it, so
 * that clients do not all retry at once. Confined to the client thread.
 */
public final class Backoff {

    private static final Duration MIN_DELAY = Duration.ofMillis(250);

    /** The minimum delay after a 429, which gives the agent time to shed connections. */
    private static final Duration BUSY_DELAY = Duration.ofSeconds(5);

    private final Duration maxDelay;
    private final RandomGenerator random;
    private Duration next = MIN_DELAY;

    /** Starts at the minimum delay. */
    public Backoff(Duration maxDelay, RandomGenerator random) {
        this.maxDelay = maxDelay;
        this.random = random;
    }

    /** Records a failure and returns the time to wait. */
    public Duration afterFailure(boolean busy) {
        Duration delay = busy && next.compareTo(BUSY_DELAY) < 0 ? BUSY_DELAY : next;
        Duration doubled = delay.multipliedBy(2);
        next = doubled.compareTo(maxDelay) < 0 ? doubled : maxDelay;
        return Duration.ofNanos(delay.toNanos() / 2 + random.nextLong(delay.toNanos() / 2 + 1));
    }

    /** Returns to the minimum delay. */
    public void reset() {
        next = MIN_DELAY;
    }
}
