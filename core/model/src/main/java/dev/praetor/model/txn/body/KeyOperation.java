package dev.praetor.model.txn.body;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A KV operation in the request body.
 *
 * @param index compared with the key's ModifyIndex
 * @param namespace accepted but ignored
 */
@GoStruct("api.KVTxnOp")
record KeyOperation(
        @GoType("api.KVOp") String verb,
        Bytes key,
        @Nullable Bytes value,
        @Unsigned long flags,
        @Unsigned long index,
        String session,
        String namespace,
        String partition) {

    TxnKVOp toTxnOp() {
        return new TxnKVOp(verb, new DirEntry(0, key, flags, value, session, new RaftIndex(0, index)));
    }
}
