package dev.praetor.base.time;

import java.time.Duration;

/**
 * Shortens intervals of minutes that have no setting, so that end-to-end tests need not wait for them. Such a test
 * starts its agent with {@code -Dpraetor.test.speedup=FACTOR}. In-process tests use {@code ManualTimers} instead.
 *
 * <p>Likewise, {@code -Dpraetor.test.patience=FACTOR} extends a deadline that a test must not miss on a busy machine.
 */
public final class TestSpeedup {

    private static final int FACTOR = Math.max(1, Integer.getInteger("praetor.test.speedup", 1));
    private static final int PATIENCE = Math.max(1, Integer.getInteger("praetor.test.patience", 1));

    private TestSpeedup() {}

    /** Returns the interval divided by the factor, which is 1 outside of tests. */
    public static Duration shorten(Duration interval) {
        return FACTOR == 1 ? interval : interval.dividedBy(FACTOR);
    }

    /** Returns the deadline multiplied by the patience, which is 1 outside of tests. */
    public static Duration extend(Duration deadline) {
        return deadline.multipliedBy(PATIENCE);
    }
}
