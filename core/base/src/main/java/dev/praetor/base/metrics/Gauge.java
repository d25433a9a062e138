package dev.praetor.base.metrics;

import org.jspecify.annotations.Nullable;

/** A value that goes up and down. An interval reports the last value set. Thread-safe. */
public final class Gauge {

    private final Id id;
    private final @Nullable Sinks sinks;
    private volatile float current = Float.NaN;
    private volatile float complete = Float.NaN;
    private volatile float latest = Float.NaN;
    private volatile boolean held;
    private volatile boolean unknown;
    private volatile boolean touched;
    private volatile long touchedMillis;

    Gauge(Id id, @Nullable Sinks sinks) {
        this.id = id;
        this.sinks = sinks;
    }

    public void set(double value) {
        current = (float) value;
        latest = (float) value;
        unknown = false;
        touched = true;
        if (sinks != null) {
            sinks.emit(id, value);
        }
    }

    /** Drops the value. Prometheus gets NaN, which triggers no alert, instead of a stale value or a declared zero. */
    public void setUnknown() {
        unknown = true;
        current = Float.NaN;
        latest = Float.NaN;
    }

    boolean isUnknown() {
        return unknown;
    }

    /** Sets a value that does not expire until {@link #release}. Use it for a state that no collector refreshes. */
    public void hold(double value) {
        held = true;
        set(value);
    }

    /** Lets the last value expire. */
    public void release() {
        held = false;
    }

    /** Returns the current interval's value, or NaN if none was set. */
    float current() {
        return current;
    }

    /** Returns the last complete interval's value, or NaN if none was set. */
    float complete() {
        return complete;
    }

    /** Returns the last value set, or NaN if there is none. */
    float latest() {
        return latest;
    }

    /** Clears the last value if it is older than the retention time and not held. */
    void expire(long nowMillis, long retentionMillis) {
        updateTouchTime(nowMillis);
        if (!held && nowMillis - touchedMillis > retentionMillis) {
            latest = Float.NaN;
        }
    }

    /** Ends the current interval. */
    void rotate(long nowMillis) {
        updateTouchTime(nowMillis);
        complete = current;
        current = Float.NaN;
    }

    private void updateTouchTime(long nowMillis) {
        if (touched) {
            touched = false;
            touchedMillis = nowMillis;
        }
    }
}
