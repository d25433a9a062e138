package dev.praetor.cli.command.lock;

import java.time.Duration;

/**
 * Settings for acquiring a lock.
 *
 * @param sessionName the name of the lock's session
 * @param timeout how long to try to acquire the lock; zero for no limit
 */
record LockSettings(String sessionName, Duration timeout) {

    private static final Duration MAX_WAIT = Duration.ofSeconds(15);

    /** Returns the wait time for the next blocking query, which is negative once the timeout has passed. */
    Duration remaining(long startedAt) {
        return timeout.isZero() ? MAX_WAIT : timeout.minusNanos(System.nanoTime() - startedAt);
    }

    /** Formats a duration for the {@code wait} query parameter. */
    static String waitParameter(Duration wait) {
        return Math.max(1, wait.toMillis()) + "ms";
    }
}
