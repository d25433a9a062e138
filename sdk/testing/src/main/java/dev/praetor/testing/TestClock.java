package dev.praetor.testing;

import java.time.Duration;

/**
 * The clock of the test servers. It runs in real time and can also be advanced. It does not affect the application's
 * clock. Thread-safe.
 */
public final class TestClock {

    private final Servers servers;

    TestClock(Servers servers) {
        this.servers = servers;
    }

    /**
     * Advances the clock. Returns once everything that fell due has happened, including TTL check expiry, session
     * expiry and leader elections.
     *
     * @param time the amount to advance; must not be negative
     */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the clock cannot go back: " + time);
        }
        servers.ask("advance", Long.toString(time.toNanos()));
    }
}
