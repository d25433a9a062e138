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
     * Sets the end of the backlog from each leader's first request. A new leader may not know the commit index yet, so
     * the end of its log counts too. Those entries may never commit, so a later leader can lower the end again.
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
