package dev.praetor.agent.config;

import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.protocol.settings.HistorySettings;

/** Reads and validates the {@code history} settings. Pure. */
public final class HistoryConfig {

    private static final long MIN_BYTES = 64 << 10;

    private HistoryConfig() {}

    public static HistorySettings of(Settings settings) {
        return new HistorySettings(
                settings.get(ServerKeys.HISTORY_ENABLED),
                settings.get(ServerKeys.HISTORY_MAX_AGE),
                settings.get(ServerKeys.HISTORY_MAX_BYTES),
                settings.get(ServerKeys.HISTORY_EXCLUDE_PREFIXES));
    }

    /** @throws ConfigException if a limit is too low */
    static void validate(Settings settings) throws ConfigException {
        HistorySettings history = of(settings);
        if (history.maxAge().toSeconds() < 1) {
            throw new ConfigException(
                    "history.max_age must be at least 1s, but is " + settings.asWritten(ServerKeys.HISTORY_MAX_AGE)
                            + "; set history.enabled = false to keep no history");
        }
        if (history.maxBytes() < MIN_BYTES) {
            throw new ConfigException("history.max_bytes must be at least " + MIN_BYTES + ", but is "
                    + history.maxBytes() + "; set history.enabled = false to keep no history");
        }
    }
}
