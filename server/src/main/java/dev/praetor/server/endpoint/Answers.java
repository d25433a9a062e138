package dev.praetor.server.endpoint;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.server.route.Encodings;
import dev.praetor.server.route.RpcResponse;

/** Helpers shared by RPC methods. */
public final class Answers {

    /** Replaces the request's token in Raft commands. */
    public static final WriteRequest NO_TOKEN = new WriteRequest("");

    private Answers() {}

    /** Returns a response whose encoding is not shared with other callers. */
    public static <R> RpcResponse<R> own(R reply) {
        return new RpcResponse<>(reply, Encodings.NONE);
    }
}
