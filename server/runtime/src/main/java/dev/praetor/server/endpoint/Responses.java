package dev.praetor.server.endpoint;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;

/** Helpers shared by RPC methods. */
public final class Responses {

    /** Replaces the request's token in Raft commands. */
    public static final WriteRequest NO_TOKEN = new WriteRequest("");

    private Responses() {}

    /** Returns a response whose encoding is not shared with other callers. */
    public static <R> RpcResponse<R> unshared(R reply) {
        return new RpcResponse<>(reply, Encodings.NONE);
    }
}
