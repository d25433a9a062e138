package dev.praetor.server.endpoint.session;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.server.endpoint.LockDelays;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the lock delay of keys whose session was invalidated (semantics.md 2.9). Each server tracks delays with its
 * own clock; they are not part of snapshots. Written by the apply thread and read by any thread.
 */
public final class LockDelayTracker implements LockDelays {

    private static final Duration MAX_DELAY = Duration.ofSeconds(60);

    private final Clock clock;
    private final Timers timers;
    private final ConcurrentHashMap<Bytes, Long> deadlines = new ConcurrentHashMap<>();

    public LockDelayTracker(Clock clock, Timers timers) {
        this.clock = clock;
        this.timers = timers;
    }

    /**
     * Prevents a key from being locked for the given delay, capped at one minute. Ignores a delay that is not positive.
     */
    public void start(Bytes key, Duration delay) {
        if (!delay.isPositive()) {
            return;
        }
        Duration applied = delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
        Long deadline = clock.nanoTime() + applied.toNanos();
        deadlines.put(key, deadline);
        timers.schedule(applied, () -> deadlines.remove(key, deadline));
    }

    /** Clears all delays after the state has been replaced. */
    public void clear() {
        deadlines.clear();
    }

    @Override
    public Duration remaining(Bytes key) {
        Long deadline = deadlines.get(key);
        if (deadline == null) {
            return Duration.ZERO;
        }
        long remainingNanos = deadline - clock.nanoTime();
        return remainingNanos > 0 ? Duration.ofNanos(remainingNanos) : Duration.ZERO;
    }

    /** Returns the number of keys under a lock delay. */
    public int size() {
        return deadlines.size();
    }
}
