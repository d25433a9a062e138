package dev.praetor.model.config;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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

    /** Returns the protocol in a proxy's {@code Config}, or an empty string. As in Consul, the key may have any case. */
    public static String ofProxyConfig(@Nullable Map<String, Object> config) {
        if (config == null) {
            return "";
        }
        // The greatest spelling is the lowercase one, and does not depend on the map's order.
        Object value = config.keySet().stream()
                .filter("protocol"::equalsIgnoreCase)
                .max(Comparator.naturalOrder())
                .map(config::get)
                .orElse("");
        return value instanceof String protocol ? protocol : "";
    }
}
