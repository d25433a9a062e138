package dev.praetor.mesh.ads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.DoubleSupplier;

/**
 * Limits the rate of configuration updates across all streams, for {@code xds.update_max_per_second}. Waiting streams
 * are served in order. Thread-safe.
 */
final class UpdateLimiter {

    /** Unused permits accumulate for this long, so that a late timer does not lower the rate. */
    private static final double BURST_SECONDS = 0.1;

    /** Bounds the time until a reloaded rate applies to the streams that are already waiting. */
    private static final double MAX_SLEEP_SECONDS = 1;

    private final DoubleSupplier perSecond;
    private final Clock clock;
    private final Timers timers;

    @GuardedBy("this")
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();

    @GuardedBy("this")
    private double permits = 1;

    @GuardedBy("this")
    private long refilledAt;

    @GuardedBy("this")
    private boolean scheduled;

    /**
     * @param perSecond the current rate; zero or less for no limit
     */
    UpdateLimiter(DoubleSupplier perSecond, Clock clock, Timers timers) {
        this.perSecond = perSecond;
        this.clock = clock;
        this.timers = timers;
        this.refilledAt = clock.nanoTime();
    }

    /**
     * Returns true if the caller may send an update now. Otherwise the callback runs on the timer's thread once it may.
     * A callback that is already waiting keeps its place.
     */
    boolean acquire(Runnable onPermit) {
        double rate = perSecond.getAsDouble();
        return isUnlimited(rate) || acquire(onPermit, rate);
    }

    private synchronized boolean acquire(Runnable onPermit, double rate) {
        if (waiting.isEmpty() && take(rate)) {
            return true;
        }
        waiting.add(onPermit);
        schedule(rate);
        return false;
    }

    /** Withdraws a waiting callback. */
    synchronized void cancel(Runnable onPermit) {
        waiting.remove(onPermit);
    }

    private static boolean isUnlimited(double rate) {
        return rate <= 0 || !Double.isFinite(rate);
    }

    @GuardedBy("this")
    private boolean take(double rate) {
        long now = clock.nanoTime();
        permits = Math.min(Math.max(1, rate * BURST_SECONDS), permits + (now - refilledAt) / 1e9 * rate);
        refilledAt = now;
        if (permits < 1) {
            return false;
        }
        permits--;
        return true;
    }

    @GuardedBy("this")
    private void schedule(double rate) {
        if (!scheduled && !waiting.isEmpty()) {
            scheduled = true;
            double seconds = Math.min((1 - permits) / rate, MAX_SLEEP_SECONDS);
            timers.schedule(
                    Duration.ofNanos((long) Math.ceil(seconds * 1e9)),
                    () -> takeDue().forEach(Runnable::run));
        }
    }

    private synchronized List<Runnable> takeDue() {
        scheduled = false;
        double rate = perSecond.getAsDouble();
        List<Runnable> due = new ArrayList<>();
        while (!waiting.isEmpty() && (isUnlimited(rate) || take(rate))) {
            due.add(waiting.removeFirst());
        }
        schedule(rate);
        return due;
    }
}
