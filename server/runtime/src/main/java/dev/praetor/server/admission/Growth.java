package dev.praetor.server.admission;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.state.Applied;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.database.DatabaseTables;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.kv.Tombstone;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.peering.ImportedHealth;
import dev.praetor.state.receipt.Receipts;
import dev.praetor.state.receipt.Skipped;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Extinction;
import dev.praetor.state.system.Mark;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.tree.Cursor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How many bytes a command adds to the state, found by applying it to a private copy. Pure. */
record Growth(long bytes, Kind kind) {

    /** A trial of a larger recursive delete would stall its thread and double the delete's memory. */
    private static final int MAX_TRIAL_DELETES = 10_000;

    /** How many times a request's size covers its rows, their index keys and their marks. */
    private static final int EXPANSION = 16;

    enum Kind {
        DATA,
        /** Only the results of existing checks grow, or {@link Markers} are added. */
        HEALTH,
        /** Only the {@linkplain ImportedHealth health} of an imported service changes. */
        IMPORTED_HEALTH,
        /** The trial failed or was skipped, but the command may succeed after those in flight. */
        UNCERTAIN
    }

    /** Returns a generous estimate that needs no trial. */
    static long roughBound(Command command, StateSnapshot state) {
        return EXPANSION * requestBytes(command, state);
    }

    private static long requestBytes(Command command, StateSnapshot state) {
        try {
            return HeapSize.of(command.request()) + CatalogLimits.check(command.request(), state);
        } catch (CommandRejectedException tooLarge) {
            // The state machine rejects it too.
            return 0;
        }
    }

    static Growth measure(Schema schema, Command command, StateSnapshot state) {
        if (deletesLargeTrees(command, state)) {
            return new Growth(requestBytes(command, state), Kind.UNCERTAIN);
        }
        // A handler's bug is reported when the command is applied.
        StateMachine trial = new StateMachine(schema, 0, _ -> {});
        trial.restore(state.with(null));
        Applied applied = trial.apply(state.index() - state.offset() + 1, command);
        if (applied.changes().isEmpty() && isFailure(applied.result())) {
            return new Growth(requestBytes(command, state), Kind.UNCERTAIN);
        }
        List<Change<?>> changes = applied.changes().changes();
        return new Growth(
                Receipts.bytesWithout(trial.snapshot()) - Receipts.bytesWithout(state), kindOf(changes, state));
    }

    private static Kind kindOf(List<Change<?>> changes, StateSnapshot state) {
        if (!changes.stream()
                .allMatch(change -> DatabaseTables.includes(change.table()) || addsNoData(change, state))) {
            return Kind.DATA;
        }
        if (changes.stream().anyMatch(change -> change.after() instanceof ImportedService)) {
            return Kind.IMPORTED_HEALTH;
        }
        return changes.stream().anyMatch(change -> change.after() instanceof HealthCheck) ? Kind.HEALTH : Kind.DATA;
    }

    private static boolean isFailure(@Nullable Object result) {
        return result instanceof ApplyError
                || result instanceof Skipped
                || Boolean.FALSE.equals(result)
                || (result instanceof TxnResponse response && response.errors() != null);
    }

    private static boolean addsNoData(Change<?> change, StateSnapshot state) {
        return switch (change.after()) {
            case Mark _, Extinction _, Counter _, Tombstone _ -> true;
            case HealthCheck after when change.before() == null -> Markers.subjectOf(after, state) != null;
            case HealthCheck after
            when change.before() instanceof HealthCheck before ->
                after.status().length() <= HealthCheck.MAINTENANCE.length()
                        && HeapSize.growth(definition(before), definition(after)) <= 0;
            case ImportedService after ->
                change.before() instanceof ImportedService before && ImportedHealth.isOnlyChange(before, after);
            case null, default -> HeapSize.growth(change.before(), change.after()) <= 0;
        };
    }

    /** The service's name and tags are copied again with each result. */
    private static HealthCheck definition(HealthCheck check) {
        return HealthCheckBuilder.from(check)
                .status("")
                .output("")
                .serviceName("")
                .serviceTags(null)
                .build();
    }

    private static boolean deletesLargeTrees(Command command, StateSnapshot state) {
        if (!(command.request() instanceof TxnRequest transaction) || transaction.ops() == null) {
            return false;
        }
        int keys = 0;
        for (TxnOp operation : transaction.ops()) {
            if (operation.kv() != null && operation.kv().verb().equals("delete-tree")) {
                byte[] prefix = new KeyBuilder()
                        .raw(operation.kv().dirEnt().key().array())
                        .build();
                Cursor<DirEntry> tree = state.table(KeyTables.KEYS).rows().prefix(prefix);
                while (keys <= MAX_TRIAL_DELETES && tree.next()) {
                    keys++;
                }
            }
        }
        return keys > MAX_TRIAL_DELETES;
    }
}
