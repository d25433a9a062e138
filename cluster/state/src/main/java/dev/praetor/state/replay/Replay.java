package dev.praetor.state.replay;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.migration.ReplayedWrite;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.lifecycle.TouchedSubjects;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.migration.ReplayStateModule;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.KeptRecordMigration;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Applies a {@link ReplayRequest} within a protected transaction. Runs on the apply thread. */
public final class Replay {
    /**
     * The result of a batch that ended early. The entries before {@code index} have been applied.
     *
     * @param command describes the entry, without its data
     */
    public record Stopped(long index, String command) {}

    private Replay() {}

    /**
     * Applies a request.
     *
     * @param floor the index of the last restore
     * @return null if the whole request was applied
     * @throws CommandRejectedException if the request does not continue the current state
     */
    public static @Nullable Stopped apply(ReplayRequest request, long floor, Schema schema, Transaction transaction) {
        StoredMigration migration = MigrationStateModule.read(transaction);
        require(migration != null && migration.isIn(MigrationRecord.STANDBY), "the cluster is not a standby");
        require(request.floor() == floor, "another snapshot has been restored");
        requireAscending(request);
        // Clients have seen Consul's indexes. The floor keeps every result after the takeover above them.
        require(request.next().index() < floor, "index " + request.next().index() + " is too far past the snapshot");
        ReplayPosition position = ReplayStateModule.position(transaction);
        if (request.previous() == 0) {
            require(position == null && isUnchanged(schema, transaction, floor), "no snapshot was just restored");
            require(request.writes().isEmpty(), "the first request has entries");
            KeptRecordMigration.migrate(VirtualIpStateModule.MODULE.tables(), Feature.MESH, transaction);
            transaction.put(ReplayStateModule.POSITION, request.next());
            return null;
        }
        require(
                request.next().at(request.previous()).equals(position),
                "the entries follow index " + request.previous() + ", but the state is "
                        + (position == null ? "not a replica" : "at index " + position.index()));
        Stopped stopped = applyWrites(request, transaction);
        transaction.put(
                ReplayStateModule.POSITION,
                stopped == null ? request.next() : request.next().at(stopped.index() - 1));
        return stopped;
    }

    private static void requireAscending(ReplayRequest request) {
        long last = request.previous();
        require(last >= 0 && last < request.next().index(), "the batch has no entries");
        for (ReplayedWrite write : request.writes()) {
            require(
                    last < write.index() && write.index() <= request.next().index(),
                    "entry " + write.index() + " is out of order");
            last = write.index();
        }
    }

    /** Kept records are exempt, because they include the names of the cluster version, which may follow the restore. */
    private static boolean isUnchanged(Schema schema, StateReader state, long floor) {
        return schema.descriptors().stream()
                .filter(descriptor -> !descriptor.survivesRestore() && descriptor.table() != KeptTables.KEPT)
                .allMatch(descriptor -> state.table(descriptor.table()).lastChange() <= floor);
    }

    private static @Nullable Stopped applyWrites(ReplayRequest request, Transaction transaction) {
        ConsulCommands commands = new ConsulCommands(transaction, request.next().release());
        for (ReplayedWrite write : request.writes()) {
            try {
                transaction.runAt(write.index(), () -> applyWrite(write, commands, transaction));
            } catch (UnknownOutcomeException unknown) {
                return new Stopped(write.index(), String.valueOf(unknown.getMessage()));
            }
        }
        return null;
    }

    private static void applyWrite(ReplayedWrite write, ConsulCommands commands, Transaction transaction) {
        try {
            commands.apply(write);
            TouchedSubjects.raiseMarks(transaction);
        } catch (CommandRejectedException rejectedByConsulToo) {
            transaction.rollback();
        } catch (UnknownOutcomeException unknown) {
            transaction.rollback();
            throw unknown;
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new CommandRejectedException("cannot replay Consul's log: " + problem);
        }
    }
}
