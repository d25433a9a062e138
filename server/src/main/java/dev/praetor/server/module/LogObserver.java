package dev.praetor.server.module;

import dev.praetor.consensus.RaftObserver;
import dev.praetor.state.command.Command;

/** Receives Raft metrics. Called on the apply thread; must return quickly. */
public interface LogObserver {

    /** Ignores all events. */
    LogObserver NONE = new LogObserver() {

        @Override
        public void applied(Command command, long commitNanos, long applyNanos) {}

        @Override
        public void batchApplied() {}
    };

    /**
     * Called after a command is applied.
     *
     * @param commitNanos time from proposal to commit; negative if this process did not propose the command
     * @param applyNanos time spent applying it
     */
    void applied(Command command, long commitNanos, long applyNanos);

    /**
     * Called when the commands since the last call, which were committed together, have all been applied and published.
     */
    void batchApplied();

    /** Returns the observer for the internals of a durable log. */
    default RaftObserver raft() {
        return RaftObserver.NONE;
    }
}
