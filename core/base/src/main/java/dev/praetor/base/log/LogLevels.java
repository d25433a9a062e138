package dev.praetor.base.log;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Consul's log level names (config.md section 6, log_level). */
public final class LogLevels {

    private LogLevels() {}

    /** Parses a case-insensitive level name, or returns {@code null} if it is unknown. */
    public static @Nullable Level parse(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "TRACE" -> Level.TRACE;
            case "DEBUG" -> Level.DEBUG;
            case "INFO" -> Level.INFO;
            case "WARN" -> Level.WARN;
            case "ERR", "ERROR" -> Level.ERROR;
            default -> null;
        };
    }
}
