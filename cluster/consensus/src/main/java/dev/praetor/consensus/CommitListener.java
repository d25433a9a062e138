package dev.praetor.consensus;

import dev.praetor.base.Bytes;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.Map;

/**
 * Receives committed changes in order on the apply thread, right after the snapshot is published. Must be fast and must
 * not throw.
 */
public interface CommitListener {

    /**
     * Called after a command is applied, before its batch is published.
     *
     * @param waitedNanos the time from proposal to commit; negative if it was proposed by another member or before a
     *     restart
     * @param durationNanos the time taken to apply it
     */
    default void applied(Command command, long waitedNanos, long durationNanos) {}

    /**
     * Called after a batch of commands is applied. {@link ChangeSet#commands} has the changes and index of each one.
     */
    void committed(StateSnapshot snapshot, ChangeSet changes);

    /**
     * Called after the whole state is replaced by a restore or by a snapshot from the leader. Every subscription must
     * be re-evaluated.
     */
    void replaced(StateSnapshot snapshot);

    /**
     * Called when a follower drops its state to make room for the leader's snapshot; {@link #replaced} follows. Release
     * any cached rows. Readers of the state are blocked, so neither read it nor wait for a reader.
     */
    default void discarded() {}

    /**
     * Called when a repair gives up a log that may differ from the leader's, before anything is applied. Drop the files
     * that were derived from it. Runs on the repair's thread and may block.
     */
    default void abandoned() {}

    /** Called instead of {@link #replaced} when a command, the last step of a user restore, replaced the state. */
    default void restored(StateSnapshot snapshot, Command command) {
        replaced(snapshot);
    }

    /**
     * Called before a Raft snapshot is saved, after which its log entries are never replayed. Unlike the other methods,
     * it runs on the snapshot's thread and may block.
     */
    default void beforeSnapshot() {}

    /**
     * Called when a Raft snapshot begins, to collect the remaining lock delay of each key. Delays run by each server's
     * clock and are not part of the state, so the snapshot has to carry them in place of the entries that started them.
     */
    default void saveLockDelays(Map<Bytes, Duration> delays) {}

    /** Called with the lock delays of a Raft snapshot, before its state is published. */
    default void loadLockDelays(Map<Bytes, Duration> delays) {}
}
