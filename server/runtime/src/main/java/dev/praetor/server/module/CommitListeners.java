package dev.praetor.server.module;

import dev.praetor.base.Bytes;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.CommitListener;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Passes commits to listeners on the apply thread, in the order in which they were added. A listener that throws does
 * not affect the others. Only a listener that is added before Raft starts sees all entries replayed from disk.
 */
public final class CommitListeners implements CommitListener {

    private final List<Named> listeners = new CopyOnWriteArrayList<>();

    private record Named(String name, CommitListener listener) {}

    /**
     * Adds a listener.
     *
     * @param name identifies the listener in the log and in the metric {@code task.failed}
     */
    public void add(String name, CommitListener listener) {
        listeners.add(new Named(name, listener));
    }

    /** Adds a listener that implements only {@link #committed} and {@link #replaced}. */
    public void add(String name, BiConsumer<StateSnapshot, ChangeSet> onCommit, Consumer<StateSnapshot> onReplace) {
        add(name, new CommitListener() {
            @Override
            public void committed(StateSnapshot snapshot, ChangeSet changes) {
                onCommit.accept(snapshot, changes);
            }

            @Override
            public void replaced(StateSnapshot snapshot) {
                onReplace.accept(snapshot);
            }
        });
    }

    @Override
    public void applied(Command command, long waitedNanos, long tookNanos) {
        for (Named each : listeners) {
            Tasks.run(each.name(), () -> each.listener().applied(command, waitedNanos, tookNanos));
        }
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        for (Named each : listeners) {
            Tasks.run(each.name(), () -> each.listener().committed(snapshot, changes));
        }
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        for (Named each : listeners) {
            Tasks.run(each.name(), () -> each.listener().replaced(snapshot));
        }
    }

    @Override
    public void restored(StateSnapshot snapshot, Command command) {
        for (Named each : listeners) {
            Tasks.run(each.name(), () -> each.listener().restored(snapshot, command));
        }
    }

    @Override
    public void beforeSnapshot() {
        for (Named each : listeners) {
            Tasks.run(each.name(), each.listener()::beforeSnapshot);
        }
    }

    @Override
    public void abandoned() {
        for (Named each : listeners) {
            Tasks.run(each.name(), each.listener()::abandoned);
        }
    }

    @Override
    public void discarded() {
        for (Named each : listeners) {
            Tasks.run(each.name(), each.listener()::discarded);
        }
    }

    @Override
    public void saveLockDelays(Map<Bytes, Duration> delays) {
        for (Named each : listeners) {
            Tasks.run(each.name(), () -> each.listener().saveLockDelays(delays));
        }
    }

    @Override
    public void loadLockDelays(Map<Bytes, Duration> delays) {
        for (Named each : listeners) {
            Tasks.run(each.name(), () -> each.listener().loadLockDelays(delays));
        }
    }
}
