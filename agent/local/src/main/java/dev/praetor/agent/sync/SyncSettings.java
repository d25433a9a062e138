package dev.praetor.agent.sync;

import java.time.Duration;

/**
 * Anti-entropy intervals (semantics.md 6.1 and 6.3).
 *
 * @param interval the time between full syncs, plus jitter; default one minute
 * @param retry the delay after a failure, plus up to 100% jitter; default 15 seconds
 * @param checkUpdateInterval roughly how long to defer output-only changes; zero to sync immediately; default 5 minutes
 */
public record SyncSettings(Duration interval, Duration retry, Duration checkUpdateInterval) {

    public static final SyncSettings DEFAULTS =
            new SyncSettings(Duration.ofMinutes(1), Duration.ofSeconds(15), Duration.ofMinutes(5));
}
