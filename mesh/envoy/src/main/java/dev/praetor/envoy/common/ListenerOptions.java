package dev.praetor.envoy.common;

import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.UserJson;
import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.config.Protocols;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings that all of a proxy's listeners have in common, and the filters that use them.
 *
 * @param listenerLogs the access logs of listeners
 * @param filterLogs the access logs of TCP proxies and HTTP connection managers
 * @param tracing the tracing settings of HTTP connection managers
 * @param maxRequestHeadersKb their limit on the headers of a request, in KiB; zero for Envoy's default
 */
public record ListenerOptions(
        List<Message> listenerLogs, List<Message> filterLogs, Message tracing, int maxRequestHeadersKb) {

    /** Propagates tracing headers, but starts no traces. */
    public static final Message DEFAULT_TRACING = Message.of("random_sampling", Message.EMPTY);

    public static final String HTTP_MANAGER =
            "envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager";

    private static final Message ROUTER =
            filter("envoy.filters.http.router", Message.any("envoy.extensions.filters.http.router.v3.Router"));
    private static final List<Message> GRPC_FILTERS = List.of(
            filter(
                    "envoy.filters.http.grpc_stats",
                    Message.any("envoy.extensions.filters.http.grpc_stats.v3.FilterConfig")
                            .with("stats_for_all_methods", true)),
            filter(
                    "envoy.filters.http.grpc_http1_bridge",
                    Message.any("envoy.extensions.filters.http.grpc_http1_bridge.v3.Config")));

    /** Reads the options of a proxy. Invalid ones are reported to the manifest and ignored. */
    public static ListenerOptions of(Proxy proxy, ProxySettings settings, Manifest.Builder manifest) {
        Message tracing = tracing(settings, manifest);
        AccessLogsConfig logs = proxy.config().accessLogs();
        try {
            return new ListenerOptions(
                    AccessLogs.forListeners(logs),
                    AccessLogs.forFilters(logs),
                    tracing,
                    settings.maxRequestHeadersKb());
        } catch (EncodingException | UnavailableException e) {
            manifest.warn("access logs are disabled: " + e.getMessage());
            return new ListenerOptions(List.of(), List.of(), tracing, settings.maxRequestHeadersKb());
        }
    }

    private static Message tracing(ProxySettings settings, Manifest.Builder manifest) {
        if (settings.listenerTracingJson().isEmpty()) {
            return DEFAULT_TRACING;
        }
        try {
            return UserJson.parse(
                    "envoy_listener_tracing_json", settings.listenerTracingJson(), HTTP_MANAGER + ".Tracing");
        } catch (EncodingException e) {
            manifest.warn("ignoring " + e.getMessage());
            return DEFAULT_TRACING;
        }
    }

    /** Returns a listener filter, network filter or HTTP filter. */
    public static Message filter(String name, Message typedConfig) {
        return Message.of("name", name).with("typed_config", typedConfig);
    }

    /**
     * Returns a listener without name, address and filters.
     *
     * @param direction {@code INBOUND} or {@code OUTBOUND}
     * @param balance the user's connection balance setting
     */
    public Message listener(String direction, String balance) {
        return Message.of("traffic_direction", direction)
                .with("access_log", listenerLogs)
                .withIf(balance.equals("exact_balance"), "connection_balance_config.exact_balance", Message.EMPTY);
    }

    public Message tcpProxy(String statPrefix, String cluster) {
        return filter(
                "envoy.filters.network.tcp_proxy",
                Message.any("envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy")
                        .with("stat_prefix", statPrefix.replace(':', '_'))
                        .with("cluster", cluster)
                        .with("access_log", filterLogs));
    }

    /**
     * Returns an HTTP connection manager filter.
     *
     * @param httpFilters the filters between those for gRPC and the router
     * @param fields more fields of the manager, including either {@code route_config} or {@code rds}
     */
    public Message httpManager(String statPrefix, String protocol, List<Message> httpFilters, Message fields) {
        List<Message> filters = new ArrayList<>(protocol.equals("grpc") ? GRPC_FILTERS : List.of());
        filters.addAll(httpFilters);
        filters.add(ROUTER);
        return filter(
                "envoy.filters.network.http_connection_manager",
                Message.any(HTTP_MANAGER)
                        .with("stat_prefix", statPrefix.replace(':', '_'))
                        .with("http_filters", filters)
                        .with("access_log", filterLogs)
                        .with("tracing", tracing)
                        .withIf(maxRequestHeadersKb > 0, "max_request_headers_kb", maxRequestHeadersKb)
                        .with("upgrade_configs", List.of(Message.of("upgrade_type", "websocket")))
                        .withIf(Protocols.isHttp2(protocol), "http2_protocol_options", Message.EMPTY)
                        .withAll(fields));
    }
}
