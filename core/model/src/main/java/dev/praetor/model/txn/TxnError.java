package dev.praetor.model.txn;

import dev.praetor.model.wire.GoStruct;

/**
 * The error of one operation.
 *
 * @param opIndex its zero-based position in the transaction
 */
@GoStruct("TxnError")
public record TxnError(int opIndex, String what) {}
