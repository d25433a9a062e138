package dev.praetor.model.txn;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction.
 */
@GoStruct("TxnRequest")
public record TxnRequest(
        String datacenter,
        @Nullable List<TxnOp> ops,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
