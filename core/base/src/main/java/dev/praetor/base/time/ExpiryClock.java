package dev.praetor.base.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;

/**
 * The time by which to delete data. A deletion cannot be undone, so this clock lags behind the wall clock while that is
 * in doubt: for an hour after it was set forward, and while it is ahead of the other servers. It is never ahead of the
 * wall clock. The package {@code dev.praetor.server.clock} has the design note. Thread-safe.
 */
public final class ExpiryClock {

    /** How long a wall clock must keep a new time before it is trusted. */
    public static final Duration PROBATION = Duration.ofHours(1);

    private final Clock clock;
    private final StepDetector steps;
    private final Instant started;
    private final long startedNanos;

    /**
     * The sum of the steps on probation, in milliseconds. Backward steps are negative, so a correction cancels the step
     * that it undoes.
     */
    @GuardedBy("this")
    private long stepped;

    /** The monotonic time at which the current probation began. */
    @GuardedBy("this")
    private long steppedNanos;

    @GuardedBy("this")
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
        // Only a step that outweighs the earlier ones restarts the probation. Otherwise frequent small corrections
        // would extend it forever.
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

    /**
     * Returns the wall time minus the amount that is in doubt. It can still be too far ahead if the wall clock was
     * already wrong at startup and no other server disagrees; {@link #confirmedNow} also guards against that.
     */
    public synchronized Instant now() {
        observe();
        long doubt = Math.max(0, Math.max(stepped, leadMillis));
        return Instant.ofEpochMilli(Math.max(0, steps.wallMillis() - doubt));
    }

    /**
     * Like {@link #now}, but also distrusts the time at startup. During the process's first hour it returns the epoch,
     * at which nothing has expired.
     *
     * @param lifetime how long the data is kept. If that is under an hour, the wait ends after it, because data from
     *     before the start has then expired whatever the wall clock says
     */
    public Instant confirmedNow(Duration lifetime) {
        return hasRunFor(PROBATION) || hasRunFor(lifetime) ? now() : Instant.EPOCH;
    }

    /**
     * Returns whether a deadline has passed. A deadline that seems to have passed before this process started counts
     * only after the first hour, because the clock may have been wrong from the start.
     */
    public boolean hasPassed(Instant deadline) {
        return !deadline.isAfter(deadline.isBefore(started) ? confirmedNow(PROBATION) : now());
    }

    private boolean hasRunFor(Duration duration) {
        return Duration.ofNanos(clock.nanoTime() - startedNanos).compareTo(duration) >= 0;
    }
}
