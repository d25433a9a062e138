package dev.praetor.state.txn;

import dev.praetor.model.txn.TxnOp;

/** Runs one operation of a transaction. */
interface Operation {

    /**
     * Runs the operation and adds any results.
     *
     * @throws dev.praetor.state.command.CommandRejectedException if it fails
     */
    void run(TxnOp operation, TxnResults results);
}
