package dev.praetor.base.time;

import java.time.Duration;

/**
 * Shortens intervals of minutes that have no setting, so that end-to-end tests need not wait for them. Such a test
 * starts its agent with {@code -Dpraetor.test.speedup=FACTOR}. In-process tests use {@code ManualTimers} instead.
 */
public final class TestSpeedup {

    private static final int FACTOR = Math.max(1, Integer.getInteger("praetor.test.speedup", 1));

    private TestSpeedup() {}

    /** Returns the interval divided by the factor, which is 1 outside of tests. */
    public static Duration shorten(Duration interval) {
        return FACTOR == 1 ? interval : interval.dividedBy(FACTOR);
    }
}
