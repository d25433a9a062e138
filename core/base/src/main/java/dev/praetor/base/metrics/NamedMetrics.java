package dev.praetor.base.metrics;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counters and distributions whose names or labels come and go (services, tags, events, HTTP methods, Raft peers). A
 * metric is created by its first value and removed when idle, so arbitrary names use memory only briefly. The number of
 * each kind is limited. Above the limit, values still reach the sinks, and metrics unused in the current interval are
 * removed when it ends. Thread-safe; a value recorded just as its metric is removed may be lost.
 */
public final class NamedMetrics {

    /** The maximum number of counters. */
    static final int MAX_COUNTERS = 10_000;

    /** The maximum number of distributions. Each retains its recent values once Prometheus scrapes. */
    static final int MAX_SAMPLES = 1_000;

    private static final long MIN_RETENTION_MILLIS = 60_000;

    private final ConcurrentMap<Id, Sample> counters = new ConcurrentHashMap<>();
    private final ConcurrentMap<Id, Sample> samples = new ConcurrentHashMap<>();
    private final Function<Id, Sample> factory;
    private final @Nullable Sinks sinks;
    private final long idleMillis;

    /**
     * @param factory creates a metric
     * @param retentionMillis how long Prometheus output keeps an idle metric
     */
    NamedMetrics(Function<Id, Sample> factory, @Nullable Sinks sinks, long retentionMillis) {
        this.factory = factory;
        this.sinks = sinks;
        this.idleMillis = Math.max(MIN_RETENTION_MILLIS, retentionMillis);
    }

    /** Increments a counter. The name excludes the prefix. */
    public void increment(String name, Label... labels) {
        increment(1, name, labels);
    }

    /** Adds an amount to a counter. The name excludes the prefix. */
    public void increment(double amount, String name, Label... labels) {
        add(counters, MAX_COUNTERS, Id.of(Kind.COUNTER, name, labels), amount);
    }

    /** Adds a value to a distribution. The name excludes the prefix, and times are in milliseconds. */
    public void add(double value, String name, Label... labels) {
        add(samples, MAX_SAMPLES, Id.of(Kind.SAMPLE, name, labels), value);
    }

    private void add(ConcurrentMap<Id, Sample> all, int max, Id id, double value) {
        Sample metric = all.get(id);
        if (metric == null && all.size() < max) {
            metric = all.computeIfAbsent(id, factory);
        }
        if (metric != null) {
            metric.add(value);
        } else if (sinks != null) {
            sinks.emit(id, value);
        }
    }

    /**
     * Ends the current interval and removes idle metrics. This and the methods below are called under the metrics lock.
     */
    void rotate(long nowMillis) {
        rotate(counters, MAX_COUNTERS, nowMillis);
        rotate(samples, MAX_SAMPLES, nowMillis);
    }

    private void rotate(ConcurrentMap<Id, Sample> all, int max, long nowMillis) {
        long maxIdleMillis = all.size() >= max ? 0 : idleMillis;
        all.values().removeIf(each -> {
            each.rotate(nowMillis);
            return each.isUnused(nowMillis, maxIdleMillis);
        });
    }

    void counters(BiConsumer<Id, Sample> reader) {
        counters.forEach(reader);
    }

    void samples(BiConsumer<Id, Sample> reader) {
        samples.forEach(reader);
    }
}
