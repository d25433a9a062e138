package dev.praetor.server.watch;

import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Computes the wait time of a blocking query (semantics.md 1.7). */
final class WaitTime {

    private static final double JITTER_FRACTION = 16;

    private WaitTime() {}

    /**
     * Returns the requested time (or the default if it is not positive), capped at the maximum, plus up to a sixteenth
     * as jitter so that queries parked together do not return together.
     */
    static Duration of(Duration requested, QueryTimes times, RandomGenerator random) {
        Duration wait = times.of(requested);
        return wait.plusNanos((long) (random.nextDouble() * (wait.toNanos() / JITTER_FRACTION)));
    }
}
