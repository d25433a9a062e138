package dev.praetor.cli.flag;

import org.jspecify.annotations.Nullable;

/** The value of a flag, set while the command line is parsed. Not thread-safe. */
public final class Setting<T> {

    private T value;
    private boolean given;

    Setting(T initial) {
        this.value = initial;
    }

    void set(T newValue) {
        value = newValue;
        given = true;
    }

    /** Returns the value from the command line, or the default. */
    public T get() {
        return value;
    }

    /** Whether the flag appeared on the command line. */
    public boolean isGiven() {
        return given;
    }

    /** Returns the value from the command line, or null if the flag was absent. */
    public @Nullable T orNull() {
        return given ? value : null;
    }
}
