package dev.praetor.consensus;

import dev.praetor.base.Bytes;
import dev.praetor.base.task.Tasks;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.Map;

/** Wraps a listener so that its exceptions are logged and counted instead of stopping the apply thread. */
public final class GuardedListener implements CommitListener {

    private static final String TASK = "commit_listener";

    private final CommitListener listener;

    public GuardedListener(CommitListener listener) {
        this.listener = listener;
    }

    @Override
    public void applied(Command command, long waitedNanos, long durationNanos) {
        Tasks.run(TASK, () -> listener.applied(command, waitedNanos, durationNanos));
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        Tasks.run(TASK, () -> listener.committed(snapshot, changes));
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        Tasks.run(TASK, () -> listener.replaced(snapshot));
    }

    @Override
    public void restored(StateSnapshot snapshot, Command command) {
        Tasks.run(TASK, () -> listener.restored(snapshot, command));
    }

    @Override
    public void beforeSnapshot() {
        Tasks.run(TASK, listener::beforeSnapshot);
    }

    @Override
    public void abandoned() {
        Tasks.run(TASK, listener::abandoned);
    }

    @Override
    public void discarded() {
        Tasks.run(TASK, listener::discarded);
    }

    @Override
    public void saveLockDelays(Map<Bytes, Duration> delays) {
        Tasks.run(TASK, () -> listener.saveLockDelays(delays));
    }

    @Override
    public void loadLockDelays(Map<Bytes, Duration> delays) {
        Tasks.run(TASK, () -> listener.loadLockDelays(delays));
    }
}
