package dev.praetor.model.central;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfigCodec;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import dev.praetor.model.config.entry.UpstreamConfigurationCodec;
import dev.praetor.model.config.entry.UpstreamLimits;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Resolves the central settings of a proxy's upstreams. */
final class UpstreamDefaults {

    static final String PROTOCOL = "protocol";
    static final String MESH_GATEWAY = "mesh_gateway";
    static final String MODE = "Mode";

    private static final PeeredServiceName WILDCARD = PeeredServiceName.of("*", "");
    private static final Comparator<PeeredServiceName> ORDER = Comparator.comparing(
                    (PeeredServiceName upstream) -> upstream.serviceName().name())
            .thenComparing(PeeredServiceName::peer);

    private UpstreamDefaults() {}

    /** Returns the settings of the requested upstreams, of those with overrides and of the wildcard, sorted by name. */
    static List<OpaqueUpstreamConfig> resolve(
            EntryLookup entries, ServiceConfigRequest request, ProxyConfigEntry proxies, ServiceConfigEntry service) {
        UpstreamConfiguration configured =
                Objects.requireNonNullElse(service.upstreamConfig(), UpstreamConfigurationCodec.ZERO);
        UpstreamConfig defaults = Objects.requireNonNullElse(configured.defaults(), UpstreamConfigCodec.ZERO);
        Map<String, Object> proxyConfig = Objects.requireNonNullElse(proxies.config(), Map.of());

        Map<String, Object> shared = new TreeMap<>();
        put(shared, MESH_GATEWAY, proxyConfig.get(MESH_GATEWAY));
        putGateway(shared, proxies.meshGateway());
        putGateway(shared, service.meshGateway());
        putAll(shared, defaults);
        putGateway(shared, request.meshGateway());

        Map<PeeredServiceName, UpstreamConfig> overrides = new HashMap<>();
        if (request.upstreamServiceNames() != null) {
            request.upstreamServiceNames().forEach(upstream -> overrides.put(upstream, UpstreamConfigCodec.ZERO));
        }
        if (configured.overrides() != null) {
            configured
                    .overrides()
                    .forEach(override ->
                            overrides.put(PeeredServiceName.of(override.name(), override.peer()), override));
        }

        Map<PeeredServiceName, Map<String, Object>> resolved = new TreeMap<>(ORDER);
        if (configured.defaults() != null || !shared.isEmpty()) {
            resolved.put(WILDCARD, shared);
        }
        overrides.forEach((upstream, override) -> {
            Map<String, Object> config = new TreeMap<>();
            if (proxyConfig.get(PROTOCOL) instanceof String protocol) {
                put(config, PROTOCOL, protocol.toLowerCase(Locale.ROOT));
            }
            ServiceConfigEntry destination = upstream.peer().isEmpty()
                    ? entries.serviceDefaults(upstream.serviceName().name())
                    : null;
            if (destination != null) {
                put(config, PROTOCOL, destination.protocol());
            }
            config.putAll(shared);
            putAll(config, override);
            if (!config.isEmpty()) {
                resolved.put(upstream, config);
            }
        });
        return resolved.entrySet().stream()
                .map(entry -> new OpaqueUpstreamConfig(entry.getKey(), Collections.unmodifiableMap(entry.getValue())))
                .toList();
    }

    /** Sets a key unless the value is null, an empty string or zero. */
    static void put(Map<String, Object> config, String key, @Nullable Object value) {
        if (value != null && !value.equals("") && !value.equals(0L)) {
            config.put(key, value);
        }
    }

    private static void putGateway(Map<String, Object> config, MeshGatewayConfig gateway) {
        if (!gateway.mode().isEmpty()) {
            config.put(MESH_GATEWAY, Map.of(MODE, gateway.mode()));
        }
    }

    private static void putAll(Map<String, Object> config, UpstreamConfig upstream) {
        put(config, "envoy_listener_json", upstream.envoyListenerJson());
        put(config, "envoy_cluster_json", upstream.envoyClusterJson());
        put(config, PROTOCOL, upstream.protocol());
        put(config, "connect_timeout_ms", (long) upstream.connectTimeoutMs());
        put(config, "balance_outbound_connections", upstream.balanceOutboundConnections());
        putGateway(config, upstream.meshGateway());
        if (upstream.limits() != null) {
            config.put("limits", toMap(upstream.limits()));
        }
        if (upstream.passiveHealthCheck() != null) {
            config.put("passive_health_check", toMap(upstream.passiveHealthCheck()));
        }
    }

    private static Map<String, Object> toMap(UpstreamLimits limits) {
        Map<String, Object> map = new TreeMap<>();
        putOptional(map, "MaxConnections", limits.maxConnections());
        putOptional(map, "MaxPendingRequests", limits.maxPendingRequests());
        putOptional(map, "MaxConcurrentRequests", limits.maxConcurrentRequests());
        if (limits.passiveHealthCheck() != null) {
            map.put("PassiveHealthCheck", toMap(limits.passiveHealthCheck()));
        }
        return Collections.unmodifiableMap(map);
    }

    private static Map<String, Object> toMap(PassiveHealthCheck check) {
        Map<String, Object> map = new TreeMap<>();
        put(map, "Interval", check.interval().toNanos());
        put(map, "MaxFailures", check.maxFailures());
        putOptional(map, "EnforcingConsecutive5xx", check.enforcingConsecutive5xx());
        putOptional(map, "MaxEjectionPercent", check.maxEjectionPercent());
        putOptional(map, "Consecutive5xx", check.consecutive5xx());
        putOptional(map, "ConsecutiveGatewayFailure", check.consecutiveGatewayFailure());
        putOptional(map, "EnforcingConsecutiveGatewayFailure", check.enforcingConsecutiveGatewayFailure());
        if (check.baseEjectionTime() != null) {
            map.put("BaseEjectionTime", check.baseEjectionTime().toNanos());
        }
        return Collections.unmodifiableMap(map);
    }

    /** Sets a key for which zero differs from unset. */
    private static void putOptional(Map<String, Object> map, String key, @Nullable Integer value) {
        if (value != null) {
            map.put(key, value.longValue());
        }
    }
}
