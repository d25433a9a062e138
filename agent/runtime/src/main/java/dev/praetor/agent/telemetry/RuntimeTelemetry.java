package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;

/**
 * Process gauges with Consul's names, mapped to the closest JVM value: {@code sys_bytes} is the committed heap and
 * {@code num_goroutines} the thread count. There are no object counts. GC metrics are collected only once metrics are
 * being read, because their beans cost several megabytes. Used by the collector thread.
 */
public final class RuntimeTelemetry implements Runnable {

    private final Metrics metrics;
    private final Gauge allocated;
    private final Gauge committed;
    private final Gauge threads;
    private final Gauge version;
    private final GcTelemetry collections;

    /** Registers the gauges. */
    public RuntimeTelemetry(Metrics metrics, String release) {
        this.metrics = metrics;
        allocated = metrics.gauge("runtime.alloc_bytes");
        committed = metrics.gauge("runtime.sys_bytes");
        threads = metrics.gauge("runtime.num_goroutines");
        version = metrics.gauge("version", new Label("version", release), new Label("pre_release", ""));
        collections = new GcTelemetry(metrics);
        metrics.onClose(collections::close);
        metrics.collector(this);
    }

    @Override
    public void run() {
        Runtime runtime = Runtime.getRuntime();
        allocated.set((double) (runtime.totalMemory() - runtime.freeMemory()));
        committed.set((double) runtime.totalMemory());
        threads.set(Thread.activeCount());
        version.set(1);
        if (metrics.isWatched()) {
            collections.collect();
        }
    }
}
