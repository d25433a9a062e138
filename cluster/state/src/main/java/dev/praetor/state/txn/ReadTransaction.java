package dev.praetor.state.txn;

import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.StateReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read-only transaction: a pure function of one snapshot. Thread-safe. */
public final class ReadTransaction {

    private ReadTransaction() {}

    /** Returns the results of all operations, or the errors of those that failed. A write operation fails. */
    public static TxnResponse run(StateReader state, @Nullable List<TxnOp> operations) {
        ReadOperations reads = new ReadOperations(state);
        return Operations.run(operations, (operation, results) -> {
            if (!reads.run(operation, results)) {
                throw new CommandRejectedException("not a read operation: " + operation);
            }
        });
    }
}
