package dev.praetor.state.txn;

import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.table.Transaction;
import java.util.List;

/**
 * Applies a transaction. Returns a {@link TxnResponse} with all results or, if any operation failed, with the errors
 * and nothing written.
 */
public final class ApplyTxn implements CommandHandler<TxnRequest> {

    @Override
    public TxnResponse apply(TxnRequest command, Transaction transaction) {
        CatalogLimits.check(command, transaction);
        transaction.protect();
        List<StoredCandidate> candidates = Candidates.active(transaction);
        WriteOperations operations = new WriteOperations(transaction);
        TxnResponse response = Operations.run(command.ops(), operations);
        if (response.errors() != null) {
            transaction.rollback();
        } else {
            Candidates.markStored(transaction, candidates);
        }
        return response;
    }
}
