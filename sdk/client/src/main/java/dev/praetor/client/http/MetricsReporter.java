package dev.praetor.client.http;

import dev.praetor.client.Metrics;
import java.util.function.Consumer;

/** Calls the application's {@link Metrics} and shields the client from its exceptions. Thread-safe. */
public record MetricsReporter(Metrics metrics) {
    public static final MetricsReporter NONE = new MetricsReporter(new Metrics() {});

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    public void report(Consumer<Metrics> event) {
        try {
            event.accept(metrics);
        } catch (RuntimeException failure) {
            LOG.log(System.Logger.Level.WARNING, "the metrics listener failed", failure);
        }
    }
}
