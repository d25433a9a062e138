package dev.praetor.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** Reports the outcome of configuration changes to Micrometer. */
record ConfigMetrics(ConfigRefresher refresher) implements MeterBinder {

    private static final String CHANGES = "praetor.config.changes";

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder(CHANGES, refresher, ConfigRefresher::applied)
                .tag("result", "applied")
                .register(registry);
        FunctionCounter.builder(CHANGES, refresher, ConfigRefresher::rejected)
                .tag("result", "rejected")
                .register(registry);
        Gauge.builder(
                        "praetor.config.invalid",
                        refresher,
                        each -> each.problem().isEmpty() ? 0 : 1)
                .description("1 while the imported keys are invalid and the previous values apply")
                .register(registry);
        Gauge.builder("praetor.config.pending", refresher, ConfigRefresher::pending)
                .description("Changed properties that take effect only after a restart")
                .register(registry);
    }
}
