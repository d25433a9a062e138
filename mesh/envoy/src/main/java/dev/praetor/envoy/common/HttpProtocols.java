package dev.praetor.envoy.common;

import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import java.util.List;
import java.util.Map;

/** Selects the HTTP version that a cluster speaks. */
public final class HttpProtocols {

    private static final String OPTIONS = "envoy.extensions.upstreams.http.v3.HttpProtocolOptions";
    private static final String FIELD = "typed_extension_protocol_options";

    private HttpProtocols() {}

    public static Message useHttp2(Message cluster) {
        return cluster.with(
                FIELD,
                Map.of(
                        OPTIONS,
                        Message.any(OPTIONS).with("explicit_http_config.http2_protocol_options", Message.EMPTY)));
    }

    /** Makes a cluster speak the HTTP version of each request. */
    public static Message useDownstreamVersion(Message cluster) {
        return cluster.with(
                FIELD,
                Map.of(
                        OPTIONS,
                        Message.any(OPTIONS)
                                .with("use_downstream_protocol_config.http_protocol_options", Message.EMPTY)
                                .with("use_downstream_protocol_config.http2_protocol_options", Message.EMPTY)));
    }

    /** Returns the ALPN protocols that a TLS listener offers. */
    public static List<String> alpn(String protocol) {
        if (Protocols.isHttp2(protocol)) {
            return List.of("h2", "http/1.1");
        }
        return Protocols.isHttp(protocol) ? List.of("http/1.1") : List.of();
    }
}
