package dev.praetor.server.leader;

import org.jspecify.annotations.Nullable;

/**
 * Notifies the leader tasks when a restore replaces the whole state, because the sessions, deletions and members they
 * track belong to the old state. Called by the apply thread.
 */
public final class StateReplacement {

    private volatile @Nullable LeaderTasks tasks;

    /** Sets the tasks to notify. */
    public void attach(LeaderTasks target) {
        tasks = target;
    }

    /** Reports that the state was replaced. */
    public void onReplaced() {
        LeaderTasks target = tasks;
        if (target != null) {
            target.stateReplaced();
        }
    }
}
