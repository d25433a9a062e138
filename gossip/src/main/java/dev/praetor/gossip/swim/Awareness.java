package dev.praetor.gossip.swim;

import java.time.Duration;

/**
 * Lifeguard's local health score, from 0 (healthy) to 7, which scales the probe interval. Confined to the pool's
 * thread.
 */
final class Awareness {

    private static final int MAX_MULTIPLIER = 8;

    private final MemberlistObserver observer;
    private int score;

    Awareness(MemberlistObserver observer) {
        this.observer = observer;
    }

    int score() {
        return score;
    }

    void applyDelta(int delta) {
        int before = score;
        score = Math.clamp(score + delta, 0, MAX_MULTIPLIER - 1);
        if (score != before) {
            observer.healthScore(score);
        }
    }

    Duration scale(Duration interval) {
        return interval.multipliedBy(score + 1L);
    }
}
