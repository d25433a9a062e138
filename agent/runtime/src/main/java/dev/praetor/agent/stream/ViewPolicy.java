package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * Decides when one service and token deserve a view for DNS. The service has a balance, counted in reads from a server.
 * Each read adds one, and each minute takes one away. A view opens when the balance is full, and closes when it is empty.
 *
 * <p>Takes the time as an argument, in nanoseconds. Thread-safe.
 */
final class ViewPolicy {

    /** A view therefore opens with the fourth read in quick succession, and closes three minutes after its last. */
    private static final double MAX_BALANCE = 3;

    /** The pause before a view opens again. It doubles with each view that ends within {@link #MAX_PAUSE}. */
    private static final Duration MIN_PAUSE = Duration.ofSeconds(10);

    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    @GuardedBy("this")
    private double balance;

    /** The time of the last read while closed, or of the last review while open. */
    @GuardedBy("this")
    private long updatedAt;

    @GuardedBy("this")
    private long openedAt;

    @GuardedBy("this")
    private long pausedUntil;

    @GuardedBy("this")
    private long pause;

    @GuardedBy("this")
    private boolean open;

    ViewPolicy(long now) {
        updatedAt = now;
        pausedUntil = now;
    }

    /** Counts a read from a server. If this returns true, open a view, and call {@link #closed} when it ends. */
    synchronized boolean opensAfterRead(long now) {
        if (open || add(1, now) <= MAX_BALANCE || now - pausedUntil < 0) {
            return false;
        }
        open = true;
        openedAt = now;
        return true;
    }

    /** Returns whether the view should stay open, given the reads that it saved and the events that only it needed. */
    synchronized boolean keeps(long savedReads, long events, int instances, long now) {
        // A read takes about as much CPU time as two events, and one more for every two instances.
        return add(savedReads - events / (2 + instances / 2.0), now) >= 0;
    }

    /** Returns the new balance before it is capped. A service without a view runs up no debt. */
    @GuardedBy("this")
    private double add(double reads, long now) {
        double left =
                balance - (double) (now - updatedAt) / Duration.ofMinutes(1).toNanos();
        double sum = reads + (open ? left : Math.max(0, left));
        updatedAt = now;
        balance = Math.min(MAX_BALANCE, sum);
        return sum;
    }

    synchronized void closed(long now) {
        pause = now - openedAt > MAX_PAUSE.toNanos()
                ? MIN_PAUSE.toNanos()
                : Math.clamp(2 * pause, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
        pausedUntil = now + pause;
        updatedAt = now;
        balance = 0;
        open = false;
    }
}
