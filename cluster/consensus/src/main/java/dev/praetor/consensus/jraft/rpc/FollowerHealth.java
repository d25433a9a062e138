package dev.praetor.consensus.jraft.rpc;

import java.util.concurrent.TimeUnit;

/**
 * Tracks whether all followers keep up with the leader. While they do, replication reads only entries that are still in
 * memory, so it may run on the transport's event loop. Otherwise it may read megabytes from disk. Thread-safe.
 */
public final class FollowerHealth {

    /**
     * How long a reported problem counts. It exceeds the longest heartbeat interval, so a follower that keeps failing
     * is reported again before it ends.
     */
    private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private volatile long healthyFromNanos = System.nanoTime();

    /** Records that a follower is unreachable, lags behind or rejected a request. */
    void reportProblem() {
        healthyFromNanos = System.nanoTime() + RECOVERY_NANOS;
    }

    public boolean isHealthy() {
        return System.nanoTime() - healthyFromNanos >= 0;
    }
}
