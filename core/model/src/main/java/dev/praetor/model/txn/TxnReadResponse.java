package dev.praetor.model.txn;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** The response to a read-only transaction. */
@GoStruct("TxnReadResponse")
public record TxnReadResponse(
        @Inline TxnResponse response, @Inline QueryMeta meta) {}
