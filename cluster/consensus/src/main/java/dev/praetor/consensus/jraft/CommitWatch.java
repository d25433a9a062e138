package dev.praetor.consensus.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * Detects a leader whose entries do not commit. Its heartbeats may still succeed, so Raft does not notice. Each timer
 * tick adds a bounded step to the wait, so a pause of the process does not count. Thread-safe.
 */
final class CommitWatch {
    /** Longer than a sync on a disk that has not stalled. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Duration MAX_STEP = Duration.ofSeconds(1);

    @GuardedBy("this")
    private long lastTickNanos;

    /** The first entry that was uncommitted at the last tick, or 0 if there was none. */
    @GuardedBy("this")
    private long awaitedIndex;

    @GuardedBy("this")
    private long waitedNanos;

    /** @param firstUncommitted 0 unless this member leads and has uncommitted entries */
    synchronized void tick(long nowNanos, long firstUncommitted) {
        long step = Math.clamp(nowNanos - lastTickNanos, 0, MAX_STEP.toNanos());
        waitedNanos = firstUncommitted != 0 && firstUncommitted == awaitedIndex ? waitedNanos + step : 0;
        awaitedIndex = firstUncommitted;
        lastTickNanos = nowNanos;
    }

    synchronized boolean isStuck() {
        return waitedNanos >= LIMIT.toNanos();
    }
}
