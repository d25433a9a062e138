package dev.praetor.server.module;

import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;

/** Receives Raft metrics: the commits, on the apply thread, and the internals of the log. */
public interface LogObserver extends CommitListener {

    /** Ignores all events. */
    LogObserver NONE = new LogObserver() {};

    @Override
    default void committed(StateSnapshot snapshot, ChangeSet changes) {}

    @Override
    default void replaced(StateSnapshot snapshot) {}

    /** Returns the observer for the internals of a durable log. */
    default RaftObserver raft() {
        return RaftObserver.NONE;
    }
}
