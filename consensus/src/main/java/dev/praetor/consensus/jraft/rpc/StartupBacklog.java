package dev.praetor.consensus.jraft.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.LongSupplier;

/** Tracks whether a follower has applied the entries that were committed before it started. Thread-safe. */
public final class StartupBacklog {

    /** The latest leader's term. */
    @GuardedBy("this")
    private long term;

    private volatile long lastIndex = Long.MAX_VALUE;
    private volatile boolean applied;

    /**
     * Records a leader's request. A new leader may not know the commit index yet, but its first request names the end of
     * its log. Those entries may be truncated, so a later leader can shorten the backlog.
     */
    synchronized void observe(long leaderTerm, long previousIndex, long committedIndex) {
        if (leaderTerm > term) {
            term = leaderTerm;
            lastIndex = Math.min(lastIndex, Math.max(previousIndex, committedIndex));
        }
    }

    /** Returns whether the backlog is applied. Once it is, {@code appliedIndex} is no longer called. */
    public boolean isApplied(LongSupplier appliedIndex) {
        if (!applied && appliedIndex.getAsLong() >= lastIndex) {
            applied = true;
        }
        return applied;
    }
}
