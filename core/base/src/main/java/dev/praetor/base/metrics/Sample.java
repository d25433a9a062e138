package dev.praetor.base.metrics;

import org.jspecify.annotations.Nullable;

/** A counter or distribution: the count and values recorded per interval. Thread-safe; adding is lock-free. */
public final class Sample {

    private final Id id;
    private volatile @Nullable RecentValues recent;
    private final @Nullable Sinks sinks;
    private volatile Aggregate current = new Aggregate();
    private volatile Aggregate complete = new Aggregate();
    /** The totals before the last complete interval. This and the fields below are guarded by the metrics lock. */
    private long retiredCount;

    private double retiredSum;
    private long touchedMillis;

    /**
     * @param recent retains recent values; {@code null} until quantiles are needed
     * @param sinks {@code null} for none
     */
    Sample(Id id, @Nullable RecentValues recent, @Nullable Sinks sinks) {
        this.id = id;
        this.recent = recent;
        this.sinks = sinks;
    }

    /** Adds a value: an increment, or milliseconds. */
    public void add(double value) {
        current.add(value);
        RecentValues values = recent;
        if (values != null) {
            values.add(value, System.nanoTime());
        }
        if (sinks != null) {
            sinks.emit(id, value);
        }
    }

    public void increment() {
        add(1);
    }

    /** Records {@code times} separate increments. */
    public void increment(long times) {
        for (long i = 0; i < times; i++) {
            add(1);
        }
    }

    /** Adds the time since a reading of {@link System#nanoTime}, in milliseconds. */
    public void addSince(long startNanos) {
        add((System.nanoTime() - startNanos) / 1e6);
    }

    Aggregate current() {
        return current;
    }

    Aggregate complete() {
        return complete;
    }

    /** Returns the recent values, and retains them from now on. Called under the metrics lock. */
    RecentValues recent() {
        RecentValues values = recent;
        if (values == null) {
            values = new RecentValues();
            recent = values;
        }
        return values;
    }

    /** Returns the number of values since startup. */
    long totalCount() {
        return retiredCount + complete.count() + current.count();
    }

    /** The sum of all values since the start. */
    double totalSum() {
        return retiredSum + complete.sum() + current.sum();
    }

    /** Whether both intervals are empty and the last value is at least {@code idleMillis} old. */
    boolean isUnused(long nowMillis, long idleMillis) {
        return current.isEmpty() && complete.isEmpty() && nowMillis - touchedMillis >= idleMillis;
    }

    /** Ends the current interval. Values added concurrently still count toward it. */
    void rotate(long nowMillis) {
        Aggregate ended = current;
        if (ended.isEmpty() && complete.isEmpty()) {
            return;
        }
        retiredCount += complete.count();
        retiredSum += complete.sum();
        if (!ended.isEmpty()) {
            touchedMillis = nowMillis;
        }
        current = new Aggregate();
        complete = ended;
    }
}
