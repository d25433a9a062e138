package dev.praetor.agent.http;

import dev.praetor.protocol.RpcResponse;
import java.nio.charset.StandardCharsets;

/** Responses shared by many endpoints. */
public final class Responses {
    public static final Response TRUE = json("true");
    public static final Response FALSE = json("false");
    public static final Response EMPTY_LIST = json("[]");

    private Responses() {}

    /** Returns {@code true} or {@code false} as JSON. */
    public static Response of(boolean value) {
        return value ? TRUE : FALSE;
    }

    private static Response json(String text) {
        return Response.json(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the 413 error for an oversized body, naming the setting that defines the limit. */
    public static HttpError tooLarge(long length, long limit, String setting) {
        return new HttpError(
                413,
                "Request body(" + length + " bytes) too large, max size: " + limit + " bytes. Set limits." + setting
                        + " to raise the limit.");
    }

    /** Adds the index of a write, for a later read with {@code min-index}. Consul's servers report none. */
    public static Response withIndex(Response response, RpcResponse<?> write) {
        return write.writeIndex() == 0
                ? response
                : response.with("X-Praetor-Index", Long.toUnsignedString(write.writeIndex()));
    }
}
