package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.Bytes;
import dev.praetor.consensus.CommitListener;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.Map;

/** Reports a commit listener that hangs on a file, such as the history journal, as a stalled disk. */
public record WatchedListener(CommitListener next, DiskWatch disk) implements CommitListener {
    /** Longer than the limit for a sync, because recording one large command can take seconds of CPU time. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Override
    public void applied(Command command, long waitedNanos, long durationNanos) {
        next.applied(command, waitedNanos, durationNanos);
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        try (DiskWatch.Write _ = disk.begin("recording a commit", LIMIT)) {
            next.committed(snapshot, changes);
        }
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        try (DiskWatch.Write _ = disk.begin("recording a snapshot install", LIMIT)) {
            next.replaced(snapshot);
        }
    }

    @Override
    public void restored(StateSnapshot snapshot, Command command) {
        try (DiskWatch.Write _ = disk.begin("recording a restore", LIMIT)) {
            next.restored(snapshot, command);
        }
    }

    @Override
    public void beforeSnapshot() {
        try (DiskWatch.Write _ = disk.begin("syncing the history journal", LIMIT)) {
            next.beforeSnapshot();
        }
    }

    @Override
    public void discarded() {
        next.discarded();
    }

    @Override
    public void abandoned() {
        next.abandoned();
    }

    @Override
    public void saveLockDelays(Map<Bytes, Duration> delays) {
        next.saveLockDelays(delays);
    }

    @Override
    public void loadLockDelays(Map<Bytes, Duration> delays) {
        next.loadLockDelays(delays);
    }
}
