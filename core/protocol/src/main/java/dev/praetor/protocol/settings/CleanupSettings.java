package dev.praetor.protocol.settings;

import java.time.Duration;

/**
 * The {@code cleanup} settings.
 *
 * @param failedNodeAfter how long a client agent may be failed before the leader removes it; zero disables cleanup
 * @param maxFailedShare the share of failed client agents, from 0 to 1, above which cleanup pauses
 */
public record CleanupSettings(Duration failedNodeAfter, double maxFailedShare) {

    public static final CleanupSettings DEFAULT = new CleanupSettings(Duration.ZERO, 0.3);

    public boolean enabled() {
        return failedNodeAfter.isPositive();
    }
}
