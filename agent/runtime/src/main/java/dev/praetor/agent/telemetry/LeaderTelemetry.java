package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.leader.LeaderObserver;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * Leader task timings in milliseconds, and replication status: {@code leader.*}, {@code session_ttl.invalidate} and
 * {@code raft.barrier} (metrics.md section 2). Thread-safe.
 */
public final class LeaderTelemetry implements LeaderObserver {

    private final Map<Work, Sample> samples = new EnumMap<>(Work.class);

    private final Sample barriers;
    private final Metrics metrics;

    public LeaderTelemetry(Metrics metrics) {
        this.metrics = metrics;
        barriers = metrics.counter("raft.barrier");
        for (Work work : Work.values()) {
            samples.put(work, metrics.sample(work.metric()));
        }
    }

    @Override
    public void recordDuration(Work work, long tookNanos) {
        Objects.requireNonNull(samples.get(work)).add(tookNanos / 1e6);
        if (work == Work.BARRIER) {
            barriers.increment();
        }
    }

    @Override
    public void replicated(String kind, @Unsigned long index) {
        statusGauge(kind).hold(1);
        indexGauge(kind).hold((double) index);
    }

    @Override
    public void replicationFailed(String kind) {
        statusGauge(kind).hold(0);
    }

    @Override
    public void replicationStopped(String kind) {
        statusGauge(kind).release();
        indexGauge(kind).release();
    }

    private Gauge statusGauge(String kind) {
        return metrics.gauge("leader.replication." + kind + ".status");
    }

    private Gauge indexGauge(String kind) {
        return metrics.gauge("leader.replication." + kind + ".index");
    }
}
