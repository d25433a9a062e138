package dev.praetor.protocol;

/**
 * The response to an RPC.
 *
 * @param value the response record, including query metadata if the method has any
 * @param encodings cached encodings of the response data (excluding metadata), shared by all callers that received the
 *     same data
 */
public record RpcResponse<R>(R value, Encodings encodings) {}
