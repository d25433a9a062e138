package dev.praetor.consensus.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures how long this process was recently unable to run, and derives extra time for Raft's timeouts from that. A
 * starved member cannot tell a dead peer from its own delay, and an election would only add work. The longest recent
 * stall is left out, so a single long garbage collection adds no time. Thread-safe; the caller supplies the time.
 */
final class Stalls {

    /** The caller observes the time this often per election timeout. A gap of two such intervals is a stall. */
    static final int OBSERVATIONS_PER_TIMEOUT = 3;

    private static final int MEMORY_TIMEOUTS = 20;
    private static final int MAX_ALLOWANCE_TIMEOUTS = 10;

    /** The allowance is this multiple of the stalled time: a request and its response each pass two members. */
    private static final int STALLS_PER_ROUND_TRIP = 4;

    private record Stall(long endNanos, long nanos) {}

    @GuardedBy("this")
    private final Deque<Stall> recent = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean observed;

    @GuardedBy("this")
    private long lastNanos;

    /** Records that the process is running, and returns the time to add to each timeout. */
    synchronized Duration observe(long nowNanos, Duration electionTimeout) {
        long timeout = electionTimeout.toNanos();
        long gap = observed ? nowNanos - lastNanos : 0;
        if (gap >= 0) {
            observed = true;
            lastNanos = nowNanos;
        }
        if (gap > 2 * timeout / OBSERVATIONS_PER_TIMEOUT) {
            recent.add(new Stall(nowNanos, gap));
        }
        while (!recent.isEmpty() && nowNanos - recent.element().endNanos() > MEMORY_TIMEOUTS * timeout) {
            recent.remove();
        }
        long total = 0;
        long longest = 0;
        for (Stall stall : recent) {
            total += stall.nanos();
            longest = Math.max(longest, stall.nanos());
        }
        return Duration.ofNanos(Math.min(MAX_ALLOWANCE_TIMEOUTS * timeout, STALLS_PER_ROUND_TRIP * (total - longest)));
    }

    /** Discards all observations. */
    synchronized void reset() {
        recent.clear();
        observed = false;
    }
}
