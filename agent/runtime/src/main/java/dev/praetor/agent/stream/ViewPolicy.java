package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * Decides when one service and token deserve a view for local reads. A view opens once the service is read often, and
 * stays while it saves more than it costs. Costs are measured in reads from a server.
 *
 * <p>Takes the time as an argument, in nanoseconds. Thread-safe.
 */
final class ViewPolicy {

    /** Four reads in quick succession reach this score, and so does a steady read every 30 seconds. */
    private static final double OPENING_SCORE = 3.2;

    private static final Duration SCORE_HALF_LIFE = Duration.ofMinutes(1);

    /** The most that a view can save up. It therefore closes three minutes after its last read. */
    private static final double MAX_BALANCE = 3;

    /** An open view costs one read in this time, for the memory that it holds here and on the server. */
    private static final Duration RENT_PERIOD = Duration.ofMinutes(1);

    /** The cost of a read that the view could not serve, which may have asked the server for a confirmation too. */
    private static final double MISS_COST = 0.5;

    /** The fixed cost of a read and of an event, as the number of payload bytes that take as much CPU time. */
    private static final int READ_OVERHEAD = 2048;

    private static final int EVENT_OVERHEAD = 512;

    /** The pause before a view opens again. It doubles with each view that ends within {@link #MAX_PAUSE}. */
    private static final Duration MIN_PAUSE = Duration.ofSeconds(10);

    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    /**
     * What a view did since its last review.
     *
     * @param served the reads that it served
     * @param missed the reads that went to a server although it was open
     * @param events the events that were streamed only for local reads
     * @param eventBytes their size
     * @param resultBytes the size of all instances, which a read from a server would transfer
     */
    record Usage(long served, long missed, long events, long eventBytes, long resultBytes) {}

    @GuardedBy("this")
    private double score;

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
        if (open) {
            return false;
        }
        score = 1 + score * Math.pow(0.5, (double) (now - updatedAt) / SCORE_HALF_LIFE.toNanos());
        updatedAt = now;
        if (score < OPENING_SCORE || now - pausedUntil < 0) {
            return false;
        }
        open = true;
        openedAt = now;
        balance = MAX_BALANCE;
        return true;
    }

    /** Returns whether the view should stay open. */
    synchronized boolean keeps(Usage usage, long now) {
        double events =
                (double) (usage.events() * EVENT_OVERHEAD + usage.eventBytes()) / (READ_OVERHEAD + usage.resultBytes());
        double rent = (double) (now - updatedAt) / RENT_PERIOD.toNanos();
        updatedAt = now;
        balance = Math.min(MAX_BALANCE, balance + usage.served() - MISS_COST * usage.missed() - events - rent);
        return balance >= 0;
    }

    synchronized void closed(long now) {
        pause = now - openedAt > MAX_PAUSE.toNanos()
                ? MIN_PAUSE.toNanos()
                : Math.clamp(2 * pause, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
        pausedUntil = now + pause;
        updatedAt = now;
        score = 0;
        open = false;
    }
}
