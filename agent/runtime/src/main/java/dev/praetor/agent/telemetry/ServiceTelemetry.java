package dev.praetor.agent.telemetry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.telemetry.ServiceCensus.Count;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.RestrictedSeries;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.database.DatabaseArbiter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/** The {@code praetor.service.*} gauges, which only the leader reports. They are counted when read. Thread-safe. */
public final class ServiceTelemetry {

    private static final Label PASSING = new Label("status", HealthCheck.PASSING);
    private static final Label WARNING = new Label("status", HealthCheck.WARNING);
    private static final Label CRITICAL = new Label("status", HealthCheck.CRITICAL);

    private final Metrics metrics;
    private final Consensus consensus;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final ServiceCensus census = new ServiceCensus();

    private ServiceTelemetry(Metrics metrics, Consensus consensus, Clock clock) {
        this.metrics = metrics;
        this.consensus = consensus;
        this.clock = clock;
    }

    public static void install(Metrics metrics, Consensus consensus, Clock clock) {
        ServiceTelemetry telemetry = new ServiceTelemetry(metrics, consensus, clock);
        metrics.collector(telemetry::observe);
        metrics.restrictedGauge("praetor.service.instances", telemetry::instances, CRITICAL, PASSING, WARNING);
        metrics.restrictedGauge("praetor.service.config_rejected", telemetry::rejections);
        metrics.restrictedGauge("praetor.service.extra_primaries", telemetry::extraPrimaries);
    }

    /** Runs on the timer thread, so it must not wait while a reader counts a large catalog. That count observes too. */
    private void observe() {
        // A server that replays its log would see services depart that have long been gone.
        if (!metrics.isWatched() || !consensus.hasCaughtUp() || !lock.tryLock()) {
            return;
        }
        try {
            census.observe(consensus.snapshot(), clock.nanoTime());
            metrics.gaugeFamily("praetor.service.omitted")
                    .replace(
                            consensus.leadership().leading() ? Map.of(List.of(), (double) census.omitted()) : Map.of());
        } finally {
            lock.unlock();
        }
    }

    private List<Count> counts() {
        lock.lock();
        try {
            return consensus.leadership().leading() ? census.count(consensus.snapshot(), clock.nanoTime()) : List.of();
        } finally {
            lock.unlock();
        }
    }

    private List<RestrictedSeries> instances() {
        return counts().stream()
                .map(count -> new RestrictedSeries(
                        count.service(), List.of(count.critical(), count.passing(), count.warning())))
                .toList();
    }

    /** Only the affected services have a series. */
    private List<RestrictedSeries> extraPrimaries() {
        Map<String, Integer> counts = new TreeMap<>();
        if (consensus.leadership().leading()) {
            DatabaseArbiter.extraPrimaries(consensus.snapshot()).forEach(name -> counts.merge(name, 1, Integer::sum));
        }
        return counts.entrySet().stream()
                .limit(ServiceCensus.MAX_SERVICES)
                .map(count -> new RestrictedSeries(count.getKey(), List.of(count.getValue())))
                .toList();
    }

    private List<RestrictedSeries> rejections() {
        return counts().stream()
                .map(count -> new RestrictedSeries(count.service(), List.of(count.rejecting())))
                .toList();
    }
}
