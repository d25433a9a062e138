package dev.praetor.server.clock;

import dev.praetor.base.time.Clock;
import java.time.Duration;

/**
 * A monotonic clock that stands still while the process is paused, because no heartbeat can be received then. Its owner
 * must read it several times a second for as long as it measures anything. Not thread-safe.
 */
public final class RunningTime {

    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Clock clock;
    private long lastRead;
    private long elapsed;

    public RunningTime(Clock clock) {
        this.clock = clock;
        lastRead = clock.nanoTime();
    }

    /** Returns nanoseconds, starting at 0. */
    public long now() {
        long real = clock.nanoTime();
        elapsed += Math.min(real - lastRead, PAUSE_NANOS);
        lastRead = real;
        return elapsed;
    }
}
