package dev.praetor.state.machine;

import dev.praetor.base.task.DeepStack;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Applied;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.Staging;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandFailedException;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.database.DatabaseArbiter;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kv.RestoredKeys;
import dev.praetor.state.lifecycle.TouchedSubjects;
import dev.praetor.state.mesh.VirtualIpStore;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.receipt.Receipts;
import dev.praetor.state.receipt.Skipped;
import dev.praetor.state.replay.Replay;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.KeptRecordMigration;
import dev.praetor.state.snapshot.Reindexing;
import dev.praetor.state.snapshot.Restoration;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies commands to the replicated state and publishes snapshots. Deterministic: the same commands at the same
 * indexes produce equal states. Owned by the apply thread.
 */
public final class StateMachine {

    /** Bounds the commands that are kept for {@link #undo} when the caller takes no snapshots. */
    private static final int MAX_SINCE_CHECKPOINT = 1_024;

    private final Schema schema;
    private final Consumer<CommandFailedException> failures;

    private CheckpointObserver observer = (_, _, _) -> {};
    private Transaction transaction;
    private @Unsigned long index;
    private @Unsigned long offset;
    private @Unsigned long floor;

    /** The restore in progress, if any. */
    private @Nullable Restoration restoration;

    /** The current state, if it has been published. */
    private @Nullable StateSnapshot published;

    /** The last published state, which a failed command falls back to. */
    private StateSnapshot checkpoint;

    /** The commands that changed the state since {@link #checkpoint}. */
    private final List<Entry> sinceCheckpoint = new ArrayList<>();

    private record Entry(long raftIndex, Command command) {}

    /** Creates an empty state with no index offset. */
    public StateMachine() {
        this(0);
    }

    /**
     * Creates an empty state.
     *
     * @param firstOffset the index offset until a snapshot replaces it; must be the same on every server
     */
    public StateMachine(@Unsigned long firstOffset) {
        this(firstOffset, failure -> {
            throw failure;
        });
    }

    /**
     * An empty state that survives bugs in command handlers.
     *
     * @param failures receives each unexpected failure of a command, after the command was undone; the other
     *     constructors rethrow it
     */
    public StateMachine(@Unsigned long firstOffset, Consumer<CommandFailedException> failures) {
        this(StateModules.SCHEMA, firstOffset, failures);
    }

    /** Creates an empty state with the given tables and commands instead of those of this release. */
    public StateMachine(Schema schema, @Unsigned long firstOffset, Consumer<CommandFailedException> failures) {
        this.schema = schema;
        this.failures = failures;
        offset = firstOffset;
        StateSnapshot empty = schema.emptyState();
        transaction = new Transaction(empty.tables());
        checkpoint = StateSnapshot.of(0, firstOffset, 0, empty.tables());
        published = checkpoint;
    }

    /** Sets the only observer. Call it before the apply thread starts. */
    public void observeCheckpoints(CheckpointObserver newObserver) {
        observer = newObserver;
    }

    public Schema schema() {
        return schema;
    }

    /**
     * Applies one log entry. Raft indexes must increase. Never throws for client input; a rejection is a result.
     *
     * <p>A handler that throws unexpectedly is undone and yields a fixed error message, so every server reaches the
     * same state. Failures that depend on the machine must not become results: a stack overflow is retried on a large
     * stack of fixed size, and other errors, such as running out of memory, propagate and stop the server.
     */
    public Applied apply(long raftIndex, Command command) {
        if (command.request() instanceof RestoreRequest request) {
            return restore(raftIndex, request);
        }
        if (command.request() instanceof Checkpoint request) {
            observer.reached(raftIndex, request, snapshot());
            return new Applied(null, ChangeSet.EMPTY);
        }
        Applied applied;
        try {
            applied = applyWithStackRetry(raftIndex, command);
        } catch (RuntimeException | StackOverflowError failure) {
            undo();
            index = clientIndex(raftIndex);
            // Take a checkpoint, so that the next failure does not replay the same commands again.
            snapshot();
            return failed(raftIndex, command.type(), failure);
        }
        if (!applied.changes().isEmpty() || command.ticket() != null) {
            sinceCheckpoint.add(new Entry(raftIndex, command));
        }
        if (sinceCheckpoint.size() == MAX_SINCE_CHECKPOINT) {
            snapshot();
        }
        return applied;
    }

    private Applied applyWithStackRetry(long raftIndex, Command command) {
        try {
            return execute(raftIndex, command);
        } catch (StackOverflowError overflow) {
            undo();
            return DeepStack.call(() -> execute(raftIndex, command));
        }
    }

    /**
     * Rebuilds the state before the current command by replaying its predecessors on the checkpoint. Unlike a savepoint
     * for every command, this costs nothing until a command fails, and it also repairs a tree that was left half
     * edited.
     */
    private void undo() {
        transaction = new Transaction(checkpoint.tables());
        DeepStack.run(() -> sinceCheckpoint.forEach(entry -> execute(entry.raftIndex(), entry.command())));
    }

    private Applied failed(long raftIndex, CommandType type, Throwable cause) {
        CommandFailedException failure = new CommandFailedException(type, raftIndex, cause);
        failures.accept(failure);
        return new Applied(new ApplyError(String.valueOf(failure.getMessage())), ChangeSet.EMPTY);
    }

    private Applied execute(long raftIndex, Command command) {
        index = clientIndex(raftIndex);
        published = null;
        transaction.begin(index);
        Ticket ticket = command.ticket();
        if (ticket == null) {
            return run(command);
        }
        Skipped skipped = Receipts.check(transaction, floor, ticket);
        if (skipped != null) {
            return new Applied(skipped, ChangeSet.EMPTY);
        }
        Applied applied = run(command);
        Receipts.add(transaction, ticket, command.request(), applied.result());
        return applied;
    }

    private Applied run(Command command) {
        try {
            // A rejected command of a later version leaves no writes, including the records that it loads.
            if (command.type().version() != ClusterVersion.BASELINE) {
                transaction.protect();
            }
            Feature loaded = command.type().loads();
            if (loaded != null) {
                KeptRecordMigration.migrate(schema, loaded, transaction);
            }
            Object result = command.request() instanceof ReplayRequest replay
                    ? Replay.apply(replay, floor, schema, transaction)
                    : handle(command);
            return new Applied(result, ChangeSet.of(index, command, transaction.takeChanges()));
        } catch (CommandRejectedException rejection) {
            transaction.rollback();
            return new Applied(new ApplyError(rejection.code(), rejection.text()), ChangeSet.EMPTY);
        }
    }

    private @Nullable Object handle(Command command) {
        Object result = command.type().apply(command.request(), transaction);
        VirtualIpStore.afterCommand(transaction);
        DatabaseArbiter.afterCommand(command.request(), transaction);
        TouchedSubjects.raiseMarks(transaction);
        return result;
    }

    private Applied restore(long raftIndex, RestoreRequest request) {
        if (request.equals(RestoreRequest.RECOVERY)) {
            skipLostIndexes(raftIndex);
            return new Applied(null, ChangeSet.EMPTY, true);
        }
        index = clientIndex(raftIndex);
        published = null;
        try {
            // Snapshots can nest deeply, and a step cannot be retried.
            return new Applied(null, ChangeSet.EMPTY, DeepStack.call(() -> step(raftIndex, request)));
        } catch (CommandRejectedException rejection) {
            abandon(request);
            return new Applied(new ApplyError(rejection.code(), rejection.text()), ChangeSet.EMPTY);
        } catch (RuntimeException | StackOverflowError failure) {
            abandon(request);
            return failed(raftIndex, SystemStateModule.RESTORE, failure);
        }
    }

    private void skipLostIndexes(long raftIndex) {
        long skip = UsedFeatures.version(transaction).includes(ClusterVersion.V5)
                ? RestoreRequest.indexesToSkip(index)
                : RestoreRequest.SKIPPED_INDEXES;
        @Unsigned long next = Math.max(index + skip, clientIndex(raftIndex));
        if (ReplayRule.KEY_INDEXES.appliesTo(transaction)) {
            transaction.begin(next);
            RestoredKeys.reindex(transaction);
        }
        restore(StateSnapshot.of(next, next - raftIndex, next, transaction.freeze()));
    }

    private void abandon(RestoreRequest request) {
        if (restoration != null && restoration.id().equals(request.id())) {
            restoration = null;
        }
    }

    /** Applies one restore step. Returns whether it was the last one, which replaces the state. */
    private boolean step(long raftIndex, RestoreRequest request) {
        if (request.op().equals(RestoreRequest.BEGIN)) {
            // This abandons any restore in progress. Only the leader restores, and its latest restore wins.
            restoration = Restoration.begin(schema, request);
            return false;
        }
        Restoration current = restoration;
        boolean known = current != null && current.id().equals(request.id());
        if (request.op().equals(RestoreRequest.ABORT)) {
            restoration = known ? null : current;
            return false;
        }
        if (!known || current == null) {
            throw new CommandRejectedException("restore failed: aborted by another restore or a leader change");
        }
        if (request.op().equals(RestoreRequest.COMMIT)) {
            StateSnapshot restored = current.finish(request, transaction);
            restoration = null;
            replace(raftIndex, restored, Objects.equals(request.data(), RestoreRequest.KEEP_INDEXES));
            return true;
        }
        current.applyStep(request, transaction);
        return false;
    }

    /** Converts a Raft index to a client-visible index by adding the offset. */
    public @Unsigned long clientIndex(long raftIndex) {
        return raftIndex + offset;
    }

    /**
     * Returns an immutable snapshot of everything applied so far. Taking one per batch is cheaper than one per command.
     */
    public StateSnapshot snapshot() {
        StateSnapshot current = published;
        if (current == null) {
            current = StateSnapshot.of(index, offset, floor, transaction.freeze())
                    .with(restoration == null ? null : restoration.staging());
            published = current;
            setCheckpoint(current);
        }
        return current;
    }

    /** Installs a Raft snapshot of the same log, including its offset. */
    public void restore(StateSnapshot snapshot) {
        index = snapshot.index();
        offset = snapshot.offset();
        floor = snapshot.floor();
        transaction = new Transaction(snapshot.tables());
        Staging staging = snapshot.staging();
        restoration = staging == null ? null : Restoration.resume(schema, staging);
        published = snapshot;
        setCheckpoint(snapshot);
    }

    /** Frees the current state, even if others still refer to its snapshot. Only {@link #restore} may follow. */
    public void discard() {
        snapshot().discard();
        transaction = new Transaction(schema.emptyState().tables());
        restoration = null;
    }

    private void setCheckpoint(StateSnapshot snapshot) {
        checkpoint = snapshot;
        sinceCheckpoint.clear();
    }

    /**
     * Replaces the state with a user snapshot, as one log command. Raises the offset so that this command's index
     * exceeds every index in the old and the restored state.
     *
     * @param keepIndexes whether the snapshot continues the history that clients know, as in a takeover
     */
    public void replace(long raftIndex, StateSnapshot restored, boolean keepIndexes) {
        @Unsigned long lowest = Math.max(restored.index() + 1, clientIndex(raftIndex));
        offset = lowest - raftIndex;
        index = lowest;
        floor = lowest;
        List<TableVersion<?>> tables = UsedFeatures.carryOver(transaction, withPreservedTables(restored), index);
        if (!keepIndexes && ReplayRule.KEY_INDEXES.appliesTo(transaction)) {
            tables = Reindexing.apply(transaction, tables, index);
        }
        transaction = new Transaction(tables);
        transaction.begin(index);
        DatabaseArbiter.rebuild(transaction);
        TouchedSubjects.raiseMarks(transaction);
        transaction.takeChanges();
        published = null;
        setCheckpoint(StateSnapshot.of(index, offset, floor, transaction.freeze()));
    }

    private List<TableVersion<?>> withPreservedTables(StateSnapshot restored) {
        List<TableVersion<?>> current = transaction.freeze();
        List<TableVersion<?>> tables = new ArrayList<>(restored.tables());
        for (TableDescriptor descriptor : schema.descriptors()) {
            if (descriptor.survivesRestore()) {
                int position = descriptor.table().position();
                tables.set(position, current.get(position));
            }
        }
        return tables;
    }
}
