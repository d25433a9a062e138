package dev.praetor.gossip.swim;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Lifeguard's local health score, from 0 (healthy) to 7, which scales the probe interval. Confined to the pool's
 * thread.
 */
final class Awareness {

    private static final int MAX_MULTIPLIER = 8;

    private final MemberlistObserver observer;
    private int score;
    private long recoveries;

    Awareness(MemberlistObserver observer) {
        this.observer = observer;
    }

    int score() {
        return score;
    }

    /** Returns a test for whether the score has been 0 from now until it is called. */
    BooleanSupplier staysHealthy() {
        long before = recoveries;
        return () -> score == 0 && recoveries == before;
    }

    void applyDelta(int delta) {
        int before = score;
        score = Math.clamp(score + delta, 0, MAX_MULTIPLIER - 1);
        if (score != before) {
            recoveries += score == 0 ? 1 : 0;
            observer.healthScore(score);
        }
    }

    Duration scale(Duration interval) {
        return interval.multipliedBy(score + 1L);
    }
}
