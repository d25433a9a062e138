package dev.praetor.envoy.common;

import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.central.EscapeHatch;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.wire.Codecs;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a proxy's free-form {@code Config} that affect its xDS resources. Absent strings are empty and absent
 * numbers are zero, unless they are nullable.
 *
 * @param protocol in lower case; {@code tcp} by default
 * @param sds whether certificates are sent as secrets, so that renewing them does not drain connections
 * @param warnings one for each key that is ignored because its value is invalid
 */
public record ProxySettings(
        String protocol,
        String bindAddress,
        int bindPort,
        Duration localConnectTimeout,
        @Nullable Duration localRequestTimeout,
        @Nullable Duration localIdleTimeout,
        int maxInboundConnections,
        int maxRequestHeadersKb,
        String balanceInboundConnections,
        String publicListenerJson,
        String localClusterJson,
        String listenerTracingJson,
        @Nullable Duration xdsFetchTimeout,
        String telemetrySocketDirectory,
        boolean sds,
        List<String> warnings) {

    public static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(5);

    public static ProxySettings of(Proxy proxy) {
        ConfigValues values = new ConfigValues(proxy.config().config());
        String protocol = values.string("protocol").toLowerCase(Locale.ROOT);
        Duration connectTimeout = values.milliseconds("local_connect_timeout_ms");
        return new ProxySettings(
                protocol.isEmpty() ? "tcp" : protocol,
                values.string("bind_address"),
                values.read("bind_port", Codecs.INT),
                connectTimeout != null && connectTimeout.isPositive() ? connectTimeout : DEFAULT_CONNECT_TIMEOUT,
                values.milliseconds("local_request_timeout_ms"),
                values.milliseconds("local_idle_timeout_ms"),
                values.read("max_inbound_connections", Codecs.INT),
                values.bounded("max_request_headers_kb", ServiceConfigEntry.MAX_REQUEST_HEADERS_KB),
                values.string("balance_inbound_connections"),
                values.string(EscapeHatch.PUBLIC_LISTENER.key()),
                values.string(EscapeHatch.LOCAL_CLUSTER.key()),
                values.string(EscapeHatch.LISTENER_TRACING.key()),
                values.milliseconds("xds_fetch_timeout_ms"),
                values.string("envoy_telemetry_collector_bind_socket_dir"),
                values.read("praetor_sds", Codecs.BOOL),
                values.warnings());
    }
}
