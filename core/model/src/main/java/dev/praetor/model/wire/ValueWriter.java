package dev.praetor.model.wire;

import dev.praetor.base.go.GoDuration;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The base class of the JSON and msgpack writers, with nullable values and derived numeric types. */
abstract sealed class ValueWriter extends GrowingBuffer permits JsonWriter, MsgpackWriter {

    ValueWriter(byte[] buffer, boolean checksHeadroom) {
        super(buffer, checksHeadroom);
    }

    /** Writes Go's nil. */
    public abstract void nullValue();

    public abstract void bool(boolean value);

    public abstract void int64(long value);

    public abstract void float64(double value);

    public abstract void float32(float value);

    public abstract void string(String value);

    public final void int32(int value) {
        int64(value);
    }

    /** A duration as nanoseconds. */
    public final void duration(Duration value) {
        int64(GoDuration.nanoseconds(value));
    }

    public final void durationPointer(@Nullable Duration value) {
        if (value == null) {
            nullValue();
            return;
        }
        duration(value);
    }

    /** Writes a time: a string in JSON, Go's binary encoding in msgpack. */
    public abstract void time(Instant value);

    public final void timePointer(@Nullable Instant value) {
        if (value == null) {
            nullValue();
            return;
        }
        time(value);
    }

    public final void stringPointer(@Nullable String value) {
        if (value == null) {
            nullValue();
            return;
        }
        string(value);
    }

    public final void boolPointer(@Nullable Boolean value) {
        if (value == null) {
            nullValue();
            return;
        }
        bool(value);
    }

    public final void int32Pointer(@Nullable Integer value) {
        if (value == null) {
            nullValue();
            return;
        }
        int64(value);
    }

    public final void float64Pointer(@Nullable Double value) {
        if (value == null) {
            nullValue();
            return;
        }
        float64(value);
    }
}
