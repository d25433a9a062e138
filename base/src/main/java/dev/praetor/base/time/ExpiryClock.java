package dev.praetor.base.time;

import java.time.Duration;
import java.time.Instant;

/**
 * The time by which to delete data. The wall clock may deny access at once, because correcting it restores the access. A
 * deletion cannot be undone, so this clock lags while the wall clock is in doubt: after it was set forward, and while it
 * is ahead of the other servers. It is never ahead of the wall clock. Thread-safe.
 */
public final class ExpiryClock {

    /** How long a wall clock must keep a new time before it is trusted. */
    public static final Duration PROBATION = Duration.ofHours(1);

    private final Clock clock;
    private final StepDetector steps;
    private final Instant started;
    private final long startedNanos;

    /** The sum of the steps on probation, in milliseconds. */
    private long stepped;

    private long steppedNanos;
    private long leadMillis;

    public ExpiryClock(Clock clock) {
        this.clock = clock;
        steps = new StepDetector(clock);
        started = Instant.ofEpochMilli(steps.wallMillis());
        startedNanos = clock.nanoTime();
    }

    /** Reads the wall clock. Call it regularly, because a step's probation begins when it is noticed. */
    public synchronized void observe() {
        long step = steps.poll();
        if (clock.nanoTime() - steppedNanos >= PROBATION.toNanos()) {
            stepped = 0;
        }
        // Frequent small corrections must not extend a probation forever.
        if (Math.abs(step) > Math.abs(stepped)) {
            steppedNanos = clock.nanoTime();
        }
        stepped += step;
    }

    /** Returns a monotonic time that also runs while the machine is suspended, where that can be detected. */
    public synchronized long elapsedNanos() {
        observe();
        return clock.nanoTime()
                - startedNanos
                + Duration.ofMillis(steps.suspendedMillis()).toNanos();
    }

    /** Sets how far the wall clock is ahead of the other servers; {@link Long#MAX_VALUE} stops all expiry. */
    public synchronized void setLead(long millis) {
        leadMillis = millis;
    }

    /** Returns a time that has passed, unless the wall clock was already ahead at the start and no server disagrees. */
    public synchronized Instant now() {
        observe();
        long doubt = Math.max(0, Math.max(stepped, leadMillis));
        return Instant.ofEpochMilli(Math.max(0, steps.wallMillis() - doubt));
    }

    /**
     * Returns {@link #now}, or the epoch while the time at the start is on probation.
     *
     * @param lifetime that of the data, which limits the probation: older data has expired by then on any clock
     */
    public Instant confirmedNow(Duration lifetime) {
        return hasRunFor(PROBATION) || hasRunFor(lifetime) ? now() : Instant.EPOCH;
    }

    /** Whether a deadline has passed. One that seems to have passed before the start waits for the probation. */
    public boolean hasPassed(Instant deadline) {
        return !deadline.isAfter(deadline.isBefore(started) ? confirmedNow(PROBATION) : now());
    }

    private boolean hasRunFor(Duration duration) {
        return Duration.ofNanos(clock.nanoTime() - startedNanos).compareTo(duration) >= 0;
    }
}
