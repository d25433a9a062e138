package dev.praetor.agent.config;

import dev.praetor.protocol.settings.HistorySettings;

/** Reads and validates the {@code history} settings. Pure. */
public final class HistoryConfig {

    private static final long MIN_BYTES = 64 << 10;

    private HistoryConfig() {}

    /** Returns the settings. A journal in memory has a lower default size. */
    public static HistorySettings of(Settings settings, boolean inMemory) {
        HistorySettings defaults = inMemory ? HistorySettings.IN_MEMORY : HistorySettings.DEFAULT;
        return new HistorySettings(
                settings.flag("history.enabled", true),
                settings.duration("history.max_age", defaults.maxAge()),
                settings.number("history.max_bytes", defaults.maxBytes()),
                settings.has("history.exclude_prefixes")
                        ? settings.strings("history.exclude_prefixes")
                        : defaults.excludePrefixes());
    }

    /** @throws ConfigException if a limit is too low */
    static void validate(Settings settings) throws ConfigException {
        HistorySettings history = of(settings, false);
        if (history.maxAge().toSeconds() < 1) {
            throw new ConfigException("history.max_age must be at least 1s, but is "
                    + settings.text("history.max_age", "") + "; set history.enabled = false to keep no history");
        }
        if (history.maxBytes() < MIN_BYTES) {
            throw new ConfigException("history.max_bytes must be at least " + MIN_BYTES + ", but is "
                    + history.maxBytes() + "; set history.enabled = false to keep no history");
        }
    }
}
