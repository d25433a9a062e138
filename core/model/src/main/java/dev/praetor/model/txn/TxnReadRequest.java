package dev.praetor.model.txn;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of reads only.
 */
@GoStruct("TxnReadRequest")
public record TxnReadRequest(
        String datacenter,
        @Nullable List<TxnOp> ops,
        @Inline QueryOptions options) implements AddressedRead {}
