package dev.praetor.agent.config;

import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.protocol.settings.CleanupSettings;

/** Reads and validates the {@code cleanup} settings. Pure. */
public final class CleanupConfig {

    private static final int MIN_SECONDS = 5;

    private CleanupConfig() {}

    public static CleanupSettings of(Settings settings) {
        return new CleanupSettings(
                settings.get(ServerKeys.FAILED_NODE_AFTER), settings.get(ServerKeys.MAX_FAILED_SHARE));
    }

    /** @throws ConfigException if a value is out of range */
    static void validate(Settings settings) throws ConfigException {
        CleanupSettings cleanup = of(settings);
        if (!cleanup.failedNodeAfter().isZero() && cleanup.failedNodeAfter().toSeconds() < MIN_SECONDS) {
            throw new ConfigException(ServerKeys.FAILED_NODE_AFTER + " must be at least " + MIN_SECONDS + "s, but is "
                    + settings.asWritten(ServerKeys.FAILED_NODE_AFTER) + "; set it to 0s to disable cleanup");
        }
        double share = cleanup.maxFailedShare();
        if (!(share >= 0 && share <= 1)) {
            throw new ConfigException(ServerKeys.MAX_FAILED_SHARE + " must be from 0 to 1, but is " + share);
        }
    }
}
