package dev.praetor.base.time;

/** Notices when the wall clock is set, by comparing it with the monotonic clock. Not thread-safe. */
public final class StepDetector {

    /** Clocks that differ by at most this many milliseconds agree. */
    public static final long TOLERANCE_MILLIS = 1000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Clock clock;
    private long wallMillis;

    /** Bounds on the wall time minus the monotonic time. They differ if the thread paused between the readings. */
    private long minOffset;

    private long maxOffset;
    private long suspendCounter;
    private long suspendedMillis;

    public StepDetector(Clock clock) {
        this.clock = clock;
        suspendCounter = clock.suspendedMillis();
        read();
    }

    /** Reads the clock, and returns the milliseconds by which it was set forward since the last call; 0 if it was not set. */
    public long poll() {
        long previousMin = minOffset;
        long previousMax = maxOffset;
        read();
        long step = Math.clamp(0, minOffset - previousMax, maxOffset - previousMin);
        if (step > TOLERANCE_MILLIS) {
            long previousCounter = suspendCounter;
            suspendCounter = clock.suspendedMillis();
            long suspended = Math.clamp(suspendCounter - previousCounter, 0, step);
            if (suspended > TOLERANCE_MILLIS) {
                suspendedMillis += suspended;
                step -= suspended;
            }
        }
        return Math.abs(step) > TOLERANCE_MILLIS ? step : 0;
    }

    /** Returns the wall time of the last reading. */
    public long wallMillis() {
        return wallMillis;
    }

    /** Returns how long the machine was suspended between the first and the last reading. That time is no step. */
    long suspendedMillis() {
        return suspendedMillis;
    }

    private void read() {
        long before = clock.nanoTime();
        wallMillis = clock.wallMillis();
        maxOffset = wallMillis - before / NANOS_PER_MILLI;
        minOffset = Math.min(maxOffset, wallMillis - clock.nanoTime() / NANOS_PER_MILLI);
    }
}
