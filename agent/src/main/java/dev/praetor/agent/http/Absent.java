package dev.praetor.agent.http;

/**
 * A name that never matches, used for features that do not exist yet: data imported from peers, and gateways. It is
 * queried like any other name, so the query blocks and returns the headers of an empty result. No request can contain
 * it, because paths with unprintable characters are rejected and names are not empty.
 */
public final class Absent {
    public static final String NAME = "\u0000";

    private Absent() {}

    /** Returns {@code name}, or {@link #NAME} if the request asks for a peer's data. */
    public static String orName(Request request, String name) {
        return request.parameters().text("peer").isEmpty() ? name : NAME;
    }
}
