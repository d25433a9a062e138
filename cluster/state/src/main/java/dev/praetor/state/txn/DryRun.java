package dev.praetor.state.txn;

import dev.praetor.base.Bytes;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnNodeOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kv.LostLocks;
import dev.praetor.state.lifecycle.SessionStore;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A private copy of the state on which a transaction's writes are tried before it is proposed, so that each operation
 * can be checked against what the earlier ones leave behind. The copy shares its rows with the snapshot. Not
 * thread-safe.
 */
public final class DryRun {

    private final StateSnapshot snapshot;
    private @Nullable Transaction copy;

    public DryRun(StateSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** The response that a transaction would get if it were applied to a snapshot. */
    public static TxnResponse response(StateSnapshot snapshot, List<TxnOp> operations) {
        return Operations.run(operations, new WriteOperations(new DryRun(snapshot).copy()));
    }

    /**
     * Returns the positions of the {@code lock} operations whose key gets a lock delay from an earlier operation. Index
     * conditions on the catalog are assumed to hold, as in {@link #assume}.
     */
    public static List<Integer> delayedLocks(StateSnapshot snapshot, List<TxnOp> operations) {
        DryRun run = new DryRun(snapshot);
        Set<Bytes> delayed = new HashSet<>();
        List<Integer> positions = new ArrayList<>();
        for (int position = 0; position < operations.size(); position++) {
            TxnOp operation = operations.get(position);
            TxnKVOp kv = operation.kv();
            if (kv != null
                    && kv.verb().equals("lock")
                    && delayed.contains(kv.dirEnt().key())) {
                positions.add(position);
            }
            TxnOp write = kv == null ? unconditional(operation) : operation;
            if (write != null) {
                run.attempt(write);
            } else if (operation.session() != null) {
                // The state may ignore the ID's letter case only from this transaction on; see SessionCase.
                new SessionStore(run.copy())
                        .destroy(Names.lower(operation.session().session().id()));
            }
            delayed.addAll(LostLocks.from(run.copy().takeChanges()).keySet());
        }
        return positions;
    }

    /** The state after the operations so far. */
    public StateReader state() {
        return copy == null ? snapshot : copy;
    }

    /**
     * Applies a node, service or check operation. Index conditions are assumed to hold: if one fails later, the whole
     * transaction is rolled back, and no operation takes effect.
     */
    public void assume(TxnOp operation) {
        TxnOp write = unconditional(operation);
        if (write != null) {
            attempt(write);
        }
    }

    private void attempt(TxnOp write) {
        try {
            new WriteOperations(copy()).run(write, new TxnResults());
        } catch (CommandRejectedException rejection) {
            // The state machine reports it, together with the errors of the other operations.
        }
    }

    private static @Nullable TxnOp unconditional(TxnOp operation) {
        if (operation.kv() != null) {
            return null;
        }
        TxnNodeOp node = operation.node();
        if (node != null) {
            return new TxnOp(null, new TxnNodeOp(unconditional(node.verb()), node.node()), null, null, null);
        }
        TxnServiceOp service = operation.service();
        if (service != null) {
            TxnServiceOp write = new TxnServiceOp(unconditional(service.verb()), service.node(), service.service());
            return new TxnOp(null, null, write, null, null);
        }
        TxnCheckOp check = operation.check();
        return check == null
                ? null
                : new TxnOp(null, null, null, new TxnCheckOp(unconditional(check.verb()), check.check()), null);
    }

    private static String unconditional(String verb) {
        return switch (verb) {
            case "cas" -> "set";
            case "delete-cas" -> "delete";
            default -> verb;
        };
    }

    private Transaction copy() {
        if (copy == null) {
            copy = new Transaction(snapshot.tables());
            copy.begin(snapshot.index() + 1);
        }
        return copy;
    }
}
