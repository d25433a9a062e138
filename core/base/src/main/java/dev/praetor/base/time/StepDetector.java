package dev.praetor.base.time;

/**
 * Notices when the wall clock is set. The offset between the wall clock and the monotonic clock is constant while both
 * run normally, so a change of the offset between two readings is a step. Not thread-safe.
 *
 * <p>Two other things change the measured offset. The thread may pause between reading one clock and the other, so the
 * offset is kept as a range, and only the gap between two ranges counts. The machine may be suspended, which stops the
 * monotonic clock; that time is subtracted where {@link Clock#suspendedMillis} reports it.
 */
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

    /** Returns the step since the last call in milliseconds: positive if forward, negative if back, or 0 for none. */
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

    /**
     * Returns how long the machine was suspended between the first and the last reading. This does not count as a step.
     */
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
