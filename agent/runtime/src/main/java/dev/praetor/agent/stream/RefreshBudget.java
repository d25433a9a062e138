package dev.praetor.agent.stream;

import java.time.Duration;

/**
 * Limits how often the result of one DNS lookup is read again in the background. A small result is not limited. A large
 * one gets a few refreshes for each lookup, and after those a fixed number of bytes per second.
 *
 * <p>Takes the time as an argument, in nanoseconds. Not thread-safe.
 */
final class RefreshBudget {

    /** A result of this size, about 30 instances, may be refreshed twice a second. Larger ones are paced. */
    private static final long SMALL_BYTES = 64 << 10;

    private static final Duration SMALL_INTERVAL = Duration.ofMillis(500);
    private static final int REFRESHES_PER_LOOKUP = 3;

    private int remaining;
    private long pausedUntil;

    void lookedUp() {
        remaining = REFRESHES_PER_LOOKUP;
    }

    /** @param bytes the memory that the new result takes */
    void refreshed(long bytes, long now) {
        remaining = Math.max(0, remaining - 1);
        pausedUntil = now + (bytes <= SMALL_BYTES ? 0 : SMALL_INTERVAL.toNanos() * bytes / SMALL_BYTES);
    }

    boolean allowsRefresh(long now) {
        return remaining > 0 || now - pausedUntil >= 0;
    }
}
