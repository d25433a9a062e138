package dev.praetor.base.metrics;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import java.util.List;

/**
 * Creates metrics registries for tests. With real timers, an interval ends at every multiple of ten seconds on the
 * system clock, and {@link Metrics#json} then omits the values that a test has just recorded.
 */
public final class ManualMetrics {

    private ManualMetrics() {}

    /** Returns a registry whose first interval never ends. */
    public static Metrics create() {
        ManualClock clock = new ManualClock();
        return create(clock, new ManualTimers(clock));
    }

    /** Returns a registry whose intervals end only when the test advances the timers. */
    public static Metrics create(ManualClock clock, ManualTimers timers) {
        return new Metrics(new MetricNames("consul", "", List.of(), true), Duration.ZERO, List.of(), clock, timers);
    }
}
