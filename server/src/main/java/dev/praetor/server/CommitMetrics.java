package dev.praetor.server;

import dev.praetor.consensus.CommitListener;
import dev.praetor.server.module.LogObserver;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;

/** Reports commits to the Raft metrics. */
record CommitMetrics(LogObserver observer) implements CommitListener {

    @Override
    public void applied(Command command, long waitedNanos, long tookNanos) {
        observer.applied(command, waitedNanos, tookNanos);
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        observer.batchApplied();
    }

    @Override
    public void replaced(StateSnapshot snapshot) {}
}
