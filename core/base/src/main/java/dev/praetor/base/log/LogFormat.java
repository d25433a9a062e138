package dev.praetor.base.log;

import java.time.ZoneId;
import java.time.ZoneOffset;

/** Formats log lines. Stateless and thread-safe. */
public interface LogFormat {

    /** Appends the line with its final newline. */
    void append(StringBuilder out, LogLine line);

    LogFormat TEXT = new TextFormat(ZoneId::systemDefault);

    /** Text with UTC timestamps, which saves the 50 ms that the JVM needs to load time zones. */
    LogFormat TEXT_IN_UTC = new TextFormat(() -> ZoneOffset.UTC);

    /** Text without the timestamp and level, for destinations that record them separately. */
    LogFormat BARE_TEXT = new TextFormat(null);

    LogFormat JSON = new JsonFormat();
}
