package dev.praetor.model.txn;

import dev.praetor.model.session.Session;
import dev.praetor.model.wire.GoStruct;

/**
 * A session operation in a transaction. Not exposed by the HTTP API.
 */
@GoStruct("TxnSessionOp")
public record TxnSessionOp(String verb, Session session) {}
