package dev.praetor.consensus.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures how long this process was recently unable to run, and derives an <em>allowance</em> from that: extra time
 * for Raft's timeouts. An election among starved members would only add work. The allowance has two parts:
 *
 * <ul>
 *   <li>The member's own lost time, because it cannot hear a peer while it does not run. This part is gone once the
 *       member has run for one election timeout, so earlier stalls add nothing to a later silence.
 *   <li>A margin for its peers, which probably stall too. That is a guess, and it delays the election after a real
 *       failure, so it extends the timeout only to {@link #MAX_GUESSED_TIMEOUT}. It outlasts the first part only after
 *       repeated stalls, so a single garbage collection has no lasting effect.
 * </ul>
 *
 * <p>Thread-safe; the caller supplies the time.
 */
final class Stalls {

    /** The caller observes the time at least this often. A gap of more than two intervals is a stall. */
    static final Duration INTERVAL = Duration.ofMillis(200);

    /** Half the default {@code rpc_hold_timeout}, which leaves time for the next timeout check and the election. */
    private static final Duration MAX_GUESSED_TIMEOUT = Duration.ofMillis(3_500);

    private static final int MEMORY_TIMEOUTS = 20;
    private static final int MAX_ALLOWANCE_TIMEOUTS = 10;

    /** The margin is this multiple of the stalled time: a request and its response each pass two members. */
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
        if (gap > 2 * INTERVAL.toNanos()) {
            recent.add(new Stall(nowNanos, gap));
        }
        while (!recent.isEmpty() && nowNanos - recent.element().endNanos() > MEMORY_TIMEOUTS * timeout) {
            recent.remove();
        }
        long total = 0;
        long longest = 0;
        long lost = 0;
        for (Stall stall : recent.reversed()) {
            total += stall.nanos();
            longest = Math.max(longest, stall.nanos());
            if (nowNanos - stall.endNanos() - lost < timeout) {
                // The process may have run for one interval of the gap.
                lost += stall.nanos() - INTERVAL.toNanos();
            }
        }
        long guess = STALLS_PER_ROUND_TRIP * (lost > 0 ? total : total - longest);
        long margin = Math.clamp(MAX_GUESSED_TIMEOUT.toNanos() - timeout, 0, guess);
        return Duration.ofNanos(Math.min(MAX_ALLOWANCE_TIMEOUTS * timeout, lost + margin));
    }
}
