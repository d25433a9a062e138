package dev.praetor.model.txn.body;

import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.util.List;

/** The JSON body of {@code PUT /v1/txn}: a list of operations. */
public final class TxnBody {

    private static final Codec<List<Operation>> OPERATIONS = Codecs.list(OperationCodec.INSTANCE, "api.TxnOps");

    private TxnBody() {}

    /**
     * Decodes the operations in order; JSON {@code null} is an empty list. A check-and-set index becomes the row's
     * ModifyIndex.
     *
     * @throws JsonException with Go's message, without the {@code Failed to parse body: } prefix that the endpoint adds
     */
    public static List<TxnOp> decode(byte[] body, DecodeBudget budget) {
        return JsonReader.decode(body, OPERATIONS, JsonMode.STRICT, List.of(), budget).stream()
                .map(Operation::toTxnOp)
                .toList();
    }
}
