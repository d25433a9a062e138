package dev.praetor.protocol;

import dev.praetor.model.wire.Unsigned;

/**
 * The response to an RPC.
 *
 * @param value the response record, including query metadata if the method has any
 * @param encodings cached encodings of the response data (excluding metadata), shared by all callers that received the
 *     same data
 * @param writeIndex the index at which a write is visible; 0 for reads and if the server did not report it
 */
public record RpcResponse<R>(
        R value, Encodings encodings, @Unsigned long writeIndex) {

    public RpcResponse(R value, Encodings encodings) {
        this(value, encodings, 0);
    }

    /** Returns the response to a write that is visible at an index. */
    public static <R> RpcResponse<R> written(R value, @Unsigned long index) {
        return new RpcResponse<>(value, Encodings.NONE, index);
    }
}
