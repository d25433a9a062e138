package dev.praetor.cli.format;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats the log-style messages that Consul's commands print to standard error (cli.md sections 1.2 and 1.5). */
public final class LogLine {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXX", Locale.ROOT);

    private LogLine() {}

    /**
     * Formats a line with the current time and no trailing newline.
     *
     * @param level {@code WARN} or {@code ERROR}
     */
    public static String now(String level, String message, String error) {
        return now(level, message + ": error=\"" + error.replace("\"", "\\\"") + "\"");
    }

    /** Like {@link #now(String, String, String)}, without an error. */
    public static String now(String level, String message) {
        return TIME.format(ZonedDateTime.now(ZoneId.systemDefault()))
                + " [" + level + "]" + (level.length() < 5 ? "  " : " ")
                + message;
    }
}
