package dev.praetor.state.receipt;

import dev.praetor.base.Bytes;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResponseCodec;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.model.txn.TxnResultCodec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.txn.TxnResults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the results that receipts keep. Pure. */
public final class ReceiptResults {

    /** The most that one receipt keeps, in bytes. */
    public static final int MAX_BYTES = 32 << 10;

    /** A receipt and its key, without the result. */
    static final int ROW_BYTES = 96;

    /** Enough for a session ID. */
    static final int SCALAR_BYTES = 48;

    private static final int ERROR_BYTES = 512;
    private static final int KEY_WRITE_BYTES = 256;
    private static final int OPERATION_BYTES = 2_048;

    private static final int NOTHING = 0;
    private static final int BOOLEAN = 1;
    private static final int STRING = 2;
    private static final int REJECTION = 3;
    private static final int TRANSACTION = 4;

    private ReceiptResults() {}

    /**
     * Returns the room for a command's result, in bytes. It decides when receipts are dropped, so it must be the same in
     * every release. The size of the result is not, because releases add fields and reword errors.
     */
    static int allowance(Record request, @Nullable Object result) {
        if (!(request instanceof TxnRequest transaction) || transaction.ops() == null) {
            return result instanceof ApplyError ? ERROR_BYTES : SCALAR_BYTES;
        }
        long bytes = ERROR_BYTES;
        for (TxnOp operation : transaction.ops()) {
            TxnKVOp kv = operation.kv();
            // The result of a write repeats its key, but not its value.
            bytes += kv == null || kv.verb().startsWith("get")
                    ? OPERATION_BYTES
                    : KEY_WRITE_BYTES + kv.dirEnt().key().length();
        }
        return (int) Math.min(bytes, MAX_BYTES);
    }

    /** Returns null if the result does not fit. */
    static @Nullable Bytes encode(@Nullable Object result, int allowance) {
        MsgpackWriter out = new MsgpackWriter(SCALAR_BYTES);
        switch (result) {
            case null -> out.int64(NOTHING);
            case Boolean succeeded -> {
                out.int64(BOOLEAN);
                out.bool(succeeded);
            }
            case String id -> {
                out.int64(STRING);
                out.string(id);
            }
            case ApplyError rejection -> {
                out.int64(REJECTION);
                out.string(rejection.message());
            }
            case TxnResponse response
            when mayFit(response.results(), allowance) -> {
                out.int64(TRANSACTION);
                out.value(response, TxnResponseCodec.INSTANCE);
            }
            default -> {
                return null;
            }
        }
        return out.length() <= allowance ? Bytes.wrap(out.toByteArray()) : null;
    }

    /** Bounds the work of encoding, because a small transaction can read much of the state. */
    private static boolean mayFit(@Nullable List<TxnResult> results, int allowance) {
        if (results == null) {
            return true;
        }
        if (results instanceof TxnResults parts && parts.hasRange()) {
            return false;
        }
        long bytes = 0;
        for (TxnResult result : results) {
            if (result.kv() == null) {
                bytes += MsgpackWriter.sizeOf(result, TxnResultCodec.INSTANCE);
            } else if (result.kv().value() != null) {
                bytes += result.kv().value().length();
            }
            if (bytes > allowance) {
                return false;
            }
        }
        return true;
    }

    /** Returns a {@linkplain Receipt#result kept result} as the command's handler returned it. */
    public static @Nullable Object decode(Bytes encoded) {
        MsgpackReader in = new MsgpackReader(encoded.array());
        return switch (in.int32()) {
            case BOOLEAN -> in.bool();
            case STRING -> in.string();
            case REJECTION -> new ApplyError(in.string());
            case TRANSACTION -> {
                TxnResponse response = TxnResponseCodec.INSTANCE.readMsgpack(in);
                yield response.results() == null
                        ? response
                        : new TxnResponse(TxnResults.copyOf(response.results()), response.errors());
            }
            default -> null;
        };
    }
}
