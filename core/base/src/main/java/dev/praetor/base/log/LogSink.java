package dev.praetor.base.log;

import org.slf4j.event.Level;

/** Receives formatted log lines. Thread-safe. */
public interface LogSink {

    /** Writes one line, including its newline. The array is shared and must not be modified. Must not log. */
    void write(byte[] line);

    /** Writes a line with its level. By default, ignores the level and calls {@link #write(byte[])}. */
    default void write(Level level, byte[] line) {
        write(line);
    }

    /** Blocks until all earlier lines have been written. */
    default void flush() {}
}
