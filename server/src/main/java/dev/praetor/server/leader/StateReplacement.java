package dev.praetor.server.leader;

import org.jspecify.annotations.Nullable;

/**
 * Notifies the leader tasks when a restore replaces the whole state, because the sessions, deletions and members they
 * track belong to the old state. Called by the apply thread.
 */
public final class StateReplacement {

    private volatile @Nullable LeaderDuties duties;

    /** Sets the tasks to notify. */
    public void attach(LeaderDuties target) {
        duties = target;
    }

    /** Reports that the state was replaced. */
    public void happened() {
        LeaderDuties target = duties;
        if (target != null) {
            target.stateReplaced();
        }
    }
}
