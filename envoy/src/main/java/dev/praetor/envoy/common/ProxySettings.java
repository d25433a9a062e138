package dev.praetor.envoy.common;

import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.LooseReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
        String balanceInboundConnections,
        String publicListenerJson,
        String localClusterJson,
        String listenerTracingJson,
        @Nullable Duration xdsFetchTimeout,
        String telemetrySocketDirectory,
        boolean sds,
        boolean denyAtHandshake,
        List<String> warnings) {

    public static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(5);

    public static ProxySettings of(Proxy proxy) {
        Values values = new Values(proxy.config().config());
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
                values.string("balance_inbound_connections"),
                values.string("envoy_public_listener_json"),
                values.string("envoy_local_cluster_json"),
                values.string("envoy_listener_tracing_json"),
                values.milliseconds("xds_fetch_timeout_ms"),
                values.string("envoy_telemetry_collector_bind_socket_dir"),
                values.read("praetor_sds", Codecs.BOOL),
                values.read("praetor_deny_at_handshake", Codecs.BOOL),
                List.copyOf(values.warnings));
    }

    /** Reads values as Consul does: keys in any case, and numbers and booleans also from strings. */
    private static final class Values {

        private final Map<String, Object> config = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        private final List<String> warnings = new ArrayList<>();

        Values(@Nullable Map<String, Object> config) {
            if (config != null) {
                this.config.putAll(config);
            }
        }

        String string(String key) {
            return read(key, Codecs.STRING);
        }

        @Nullable
        Duration milliseconds(String key) {
            Long value = find(key, Codecs.INT64);
            if (value != null && value < 0) {
                warnings.add("ignoring the proxy config key " + key + ": " + value + " is negative");
                return null;
            }
            return value == null ? null : Duration.ofMillis(value);
        }

        <T> T read(String key, Codec<T> codec) {
            return Objects.requireNonNullElse(find(key, codec), codec.zero());
        }

        private <T> @Nullable T find(String key, Codec<T> codec) {
            Object value = config.get(key);
            try {
                return value == null ? null : LooseReader.read(value, codec).value();
            } catch (JsonException e) {
                warnings.add("ignoring the proxy config key " + key + ": expected a value of type " + codec.goType());
                return null;
            }
        }
    }
}
