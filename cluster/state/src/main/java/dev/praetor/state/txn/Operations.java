package dev.praetor.state.txn;

import dev.praetor.model.txn.TxnError;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.state.command.CommandRejectedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the operations of a transaction in order, continuing after failures so that all errors are reported. */
final class Operations {

    private Operations() {}

    static TxnResponse run(@Nullable List<TxnOp> operations, Operation runner) {
        TxnResults results = new TxnResults();
        List<TxnError> errors = new ArrayList<>();
        int position = 0;
        for (TxnOp operation : operations == null ? List.<TxnOp>of() : operations) {
            try {
                runner.run(operation, results);
            } catch (CommandRejectedException rejection) {
                errors.add(new TxnError(position, rejection.text()));
            }
            position++;
        }
        return errors.isEmpty() ? new TxnResponse(results, null) : new TxnResponse(null, errors);
    }
}
