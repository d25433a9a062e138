package dev.praetor.model.config;

import java.util.Set;

/** Service mesh protocols. */
public final class Protocols {

    private static final Set<String> HTTP = Set.of("http", "http2", "grpc");

    private Protocols() {}

    /** Returns whether a protocol is HTTP-based, so that requests can be routed individually. */
    public static boolean isHttp(String protocol) {
        return HTTP.contains(protocol);
    }

    public static boolean isHttp2(String protocol) {
        return protocol.equals("http2") || protocol.equals("grpc");
    }
}
