package dev.praetor.gossip.swim;

import java.time.Duration;

/** Limits and timeouts that scale with the pool size (wire-gossip.md 6.6, 6.8 and 6.9; vectors {@code calc-timers}). */
public final class Formulas {

    /** The pool size above which the push/pull interval grows. */
    private static final int PUSH_PULL_THRESHOLD = 32;

    private Formulas() {}

    /** Returns how many times a broadcast is transmitted. */
    public static int retransmitLimit(int multiplier, int nodes) {
        return multiplier * (int) Math.ceil(Math.log10(nodes + 1.0));
    }

    /** Returns the minimum time a node stays suspect before it is declared dead. */
    static Duration suspicionTimeout(int multiplier, int nodes, Duration probeInterval) {
        double scale = Math.max(1.0, Math.log10(Math.max(1.0, nodes)));
        return probeInterval
                .multipliedBy(multiplier)
                .multipliedBy((long) (scale * 1000))
                .dividedBy(1000);
    }

    /**
     * Returns the time left for a suspicion with {@code confirmed} of {@code expected} confirmations. Negative if it
     * has expired.
     */
    static Duration suspicionRemaining(int confirmed, int expected, Duration elapsed, Duration min, Duration max) {
        double share = Math.log(confirmed + 1.0) / Math.log(expected + 1.0);
        double seconds = seconds(max) - share * (seconds(max) - seconds(min));
        Duration timeout = Duration.ofMillis((long) Math.floor(1000 * seconds));
        return (timeout.compareTo(min) < 0 ? min : timeout).minus(elapsed);
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    /** Returns the push/pull interval, scaled for the pool size. */
    static Duration pushPullInterval(Duration interval, int nodes) {
        if (nodes <= PUSH_PULL_THRESHOLD) {
            return interval;
        }
        return interval.multipliedBy((long) Math.ceil(log2(nodes) - log2(PUSH_PULL_THRESHOLD)) + 1);
    }

    private static double log2(int value) {
        return Math.log(value) / Math.log(2);
    }
}
