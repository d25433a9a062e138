package dev.praetor.base.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/** A clock that moves only when told to, for tests and simulation. Thread-safe. */
public final class ManualClock implements Clock {

    @GuardedBy("this")
    private long wallOriginMillis;

    @GuardedBy("this")
    private long nanos;

    @GuardedBy("this")
    private long suspendedMillis;

    /** Starts at the given wall time, with the monotonic time 0. */
    public ManualClock(long wallOriginMillis) {
        this.wallOriginMillis = wallOriginMillis;
    }

    /** Starts at 2026-01-01T00:00:00Z. */
    public ManualClock() {
        this(1_767_225_600_000L);
    }

    @Override
    public synchronized long wallMillis() {
        return wallOriginMillis + nanos / 1_000_000;
    }

    @Override
    public synchronized long nanoTime() {
        return nanos;
    }

    /** Advances wall and monotonic time without running timers; see {@link ManualTimers#advance}. */
    public synchronized void advance(Duration step) {
        if (step.isNegative()) {
            throw new IllegalArgumentException("the clock cannot move backwards: " + step);
        }
        nanos += step.toNanos();
    }

    /** Sets the wall clock forward or back, as an operator or NTP would. The monotonic time stays. */
    public synchronized void stepWall(Duration step) {
        wallOriginMillis += step.toMillis();
    }

    /** Lets time pass as on a suspended machine, whose monotonic time stands still. */
    public synchronized void suspend(Duration time) {
        stepWall(time);
        suspendedMillis += time.toMillis();
    }

    @Override
    public synchronized long suspendedMillis() {
        return suspendedMillis;
    }
}
