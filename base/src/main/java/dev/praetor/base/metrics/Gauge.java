package dev.praetor.base.metrics;

import org.jspecify.annotations.Nullable;

/** A value that goes up and down. An interval reports the last value set. Thread-safe. */
public final class Gauge {

    private final Id id;
    private final @Nullable Sinks sinks;
    private volatile float current = Float.NaN;
    private volatile float complete = Float.NaN;
    private volatile float latest = Float.NaN;
    private volatile boolean touched;
    private volatile long touchedMillis;

    Gauge(Id id, @Nullable Sinks sinks) {
        this.id = id;
        this.sinks = sinks;
    }

    public void set(double value) {
        current = (float) value;
        latest = (float) value;
        touched = true;
        if (sinks != null) {
            sinks.emit(id, value);
        }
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

    /** Clears the last value if it is older than the retention time. */
    void expire(long nowMillis, long retentionMillis) {
        updateTouchTime(nowMillis);
        if (nowMillis - touchedMillis > retentionMillis) {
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
