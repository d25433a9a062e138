package dev.praetor.agent.telemetry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.GcPauses;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.time.Clock;
import org.jspecify.annotations.Nullable;

/** GC pause metrics. Individual pauses are recorded from the first {@link #collect} on. Thread-safe. */
final class GcTelemetry {

    private static final double NANOS_PER_MILLI = 1e6;

    private final Gauge runs;
    private final Gauge total;
    private final Gauge longest;
    private final Sample pause;

    @GuardedBy("this")
    private @Nullable GcPauses pauses;

    @GuardedBy("this")
    private boolean closed;

    GcTelemetry(Metrics metrics) {
        runs = metrics.gauge("runtime.total_gc_runs");
        total = metrics.gauge("runtime.total_gc_pause_ns");
        longest = metrics.gauge("runtime.max_gc_pause_ns");
        pause = metrics.sample("runtime.gc_pause_ns");
    }

    synchronized void collect() {
        if (closed) {
            return;
        }
        if (pauses == null) {
            pauses = GcPauses.observe(Clock.SYSTEM, millis -> pause.add(millis * NANOS_PER_MILLI));
        }
        runs.set((double) GcPauses.count());
        total.set(GcPauses.totalMillis() * NANOS_PER_MILLI);
        longest.set(pauses.longestRecentMillis() * NANOS_PER_MILLI);
    }

    synchronized void close() {
        closed = true;
        if (pauses != null) {
            pauses.close();
        }
    }
}
