package dev.praetor.agent.telemetry;

import dev.praetor.agent.cache.CacheObserver;
import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * Agent cache metrics: {@code cache.entries_count}, and {@code hit} and {@code miss_new} per type. Each is also emitted
 * with Consul's doubled prefix (metrics.md section 1.1). Thread-safe; the maps do not change after construction.
 */
public final class CacheTelemetry implements CacheObserver {

    private final Metrics metrics;
    private final Map<String, DualCounter> hits = new HashMap<>();
    private final Map<String, DualCounter> misses = new HashMap<>();

    /** A counter under both of its names. */
    private record DualCounter(Sample unprefixed, Sample prefixed) {

        static DualCounter of(Metrics metrics, String name) {
            return new DualCounter(metrics.counter(name), metrics.counter("consul." + name));
        }

        void increment() {
            unprefixed.increment();
            prefixed.increment();
        }
    }

    public CacheTelemetry(Metrics metrics) {
        this.metrics = metrics;
        for (Method<?, ?> method : AllMethods.list()) {
            String type = method.metrics().cacheType();
            if (type != null) {
                hits.put(method.name(), DualCounter.of(metrics, "cache." + type + ".hit"));
                misses.put(method.name(), DualCounter.of(metrics, "cache." + type + ".miss_new"));
            }
        }
    }

    /** Registers the gauges for the entry count. */
    public void entries(IntSupplier size) {
        Gauge unprefixed = metrics.gauge("cache.entries_count");
        Gauge prefixed = metrics.gauge("consul.cache.entries_count");
        metrics.collector(() -> {
            unprefixed.set(size.getAsInt());
            prefixed.set(size.getAsInt());
        });
    }

    @Override
    public void read(String method, boolean hit) {
        DualCounter counter = (hit ? hits : misses).get(method);
        if (counter != null) {
            counter.increment();
        }
    }
}
