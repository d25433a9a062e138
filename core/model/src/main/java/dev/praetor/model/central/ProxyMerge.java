package dev.praetor.model.central;

import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.MeshGatewayConfigCodec;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamBuilder;
import dev.praetor.model.catalog.UpstreamCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fills a proxy's unset settings from defaults. As in Consul, zero, false and empty values count as unset. */
final class ProxyMerge {

    private ProxyMerge() {}

    static boolean isService(Upstream upstream) {
        return upstream.destinationType().isEmpty()
                || upstream.destinationType().equals("service");
    }

    static PeeredServiceName name(Upstream upstream) {
        return PeeredServiceName.of(upstream.destinationName(), upstream.destinationPeer());
    }

    static ConnectProxyConfig merge(ServiceConfigResponse defaults, ConnectProxyConfig proxy) {
        String mode = merge(proxy.mode(), defaults.mode());
        return ConnectProxyConfigBuilder.from(proxy)
                .config(
                        defaults.proxyConfig() == null
                                ? proxy.config()
                                : mergeDeep(proxy.config(), defaults.proxyConfig()))
                .expose(merge(proxy.expose(), defaults.expose()))
                .accessLogs(merge(proxy.accessLogs(), defaults.accessLogs()))
                .envoyExtensions(withoutVersions(defaults.envoyExtensions()))
                .meshGateway(merge(proxy.meshGateway(), defaults.meshGateway()))
                .mode(mode)
                .transparentProxy(merge(proxy.transparentProxy(), defaults.transparentProxy()))
                .mutualTlsMode(merge(proxy.mutualTlsMode(), defaults.mutualTlsMode()))
                .upstreams(upstreams(proxy.upstreams(), defaults.upstreamConfigs(), mode))
                .build();
    }

    static String merge(String value, String fallback) {
        return value.isEmpty() ? fallback : value;
    }

    static MeshGatewayConfig merge(MeshGatewayConfig value, MeshGatewayConfig fallback) {
        return value.mode().isEmpty() ? fallback : value;
    }

    static ExposeConfig merge(ExposeConfig value, ExposeConfig fallback) {
        return new ExposeConfig(
                value.checks() || fallback.checks(), isUnset(value.paths()) ? fallback.paths() : value.paths());
    }

    static TransparentProxyConfig merge(TransparentProxyConfig value, TransparentProxyConfig fallback) {
        return new TransparentProxyConfig(
                value.outboundListenerPort() == 0 ? fallback.outboundListenerPort() : value.outboundListenerPort(),
                value.dialedDirectly() || fallback.dialedDirectly());
    }

    private static AccessLogsConfig merge(AccessLogsConfig value, AccessLogsConfig fallback) {
        return new AccessLogsConfig(
                value.enabled() || fallback.enabled(),
                value.disableListenerLogs() || fallback.disableListenerLogs(),
                merge(value.type(), fallback.type()),
                merge(value.path(), fallback.path()),
                merge(value.jsonFormat(), fallback.jsonFormat()),
                merge(value.textFormat(), fallback.textFormat()));
    }

    /** Consul drops the version constraints here, so existing configurations rely on their having no effect. */
    private static @Nullable List<EnvoyExtension> withoutVersions(@Nullable List<EnvoyExtension> extensions) {
        return extensions == null
                ? null
                : extensions.stream()
                        .map(each -> new EnvoyExtension(each.name(), each.required(), each.arguments(), "", ""))
                        .toList();
    }

    /** A transparent proxy also gets an upstream for each central setting that none of its own upstreams matches. */
    private static @Nullable List<Upstream> upstreams(
            @Nullable List<Upstream> registered, @Nullable List<OpaqueUpstreamConfig> defaults, String mode) {
        if (defaults == null) {
            return registered;
        }
        Map<PeeredServiceName, Map<String, Object>> central = new LinkedHashMap<>();
        defaults.forEach(each -> central.put(each.upstream(), Objects.requireNonNullElse(each.config(), Map.of())));
        Set<PeeredServiceName> matched = new HashSet<>();
        List<Upstream> merged = new ArrayList<>();
        for (Upstream upstream : Objects.requireNonNullElse(registered, List.<Upstream>of())) {
            Map<String, Object> config = isService(upstream) ? central.get(name(upstream)) : null;
            if (config == null) {
                merged.add(upstream);
            } else {
                matched.add(name(upstream));
                merged.add(mergeUpstream(upstream, config));
            }
        }
        if (mode.equals(CentralConfig.TRANSPARENT)) {
            central.keySet().removeAll(matched);
            central.forEach((name, config) -> merged.add(centralUpstream(name, config)));
        }
        return merged.isEmpty() ? registered : List.copyOf(merged);
    }

    private static Upstream mergeUpstream(Upstream upstream, Map<String, Object> central) {
        Map<String, Object> config = new TreeMap<>();
        if (upstream.config() != null) {
            config.putAll(upstream.config());
        }
        central.forEach((key, value) -> {
            // A peer reports the protocol of its own services.
            boolean setByPeer = key.equals(UpstreamDefaults.PROTOCOL)
                    && !upstream.destinationPeer().isEmpty();
            if (!setByPeer && isUnset(config.get(key))) {
                config.put(key, value);
            }
        });
        config.remove(UpstreamDefaults.MESH_GATEWAY);
        return UpstreamBuilder.from(upstream)
                .meshGateway(merge(upstream.meshGateway(), gateway(central)))
                .config(Collections.unmodifiableMap(config))
                .build();
    }

    private static Upstream centralUpstream(PeeredServiceName name, Map<String, Object> config) {
        return UpstreamBuilder.from(UpstreamCodec.ZERO)
                .destinationNamespace("default")
                .destinationPartition("default")
                .destinationName(name.serviceName().name())
                .destinationPeer(name.peer())
                .config(config)
                .meshGateway(gateway(config))
                .centrallyConfigured(true)
                .build();
    }

    /** Reads the mode from a map, or from the list of one map that an HCL block decodes to. */
    static MeshGatewayConfig gateway(Map<String, Object> config) {
        Object value = config.get(UpstreamDefaults.MESH_GATEWAY);
        if ((value instanceof List<?> blocks && blocks.size() == 1 ? blocks.getFirst() : value)
                instanceof Map<?, ?> fields) {
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                if (UpstreamDefaults.MODE.equalsIgnoreCase(String.valueOf(field.getKey()))
                        && field.getValue() instanceof String mode) {
                    return new MeshGatewayConfig(mode);
                }
            }
        }
        return MeshGatewayConfigCodec.ZERO;
    }

    /** The decoders limit the depth of both maps. */
    private static Map<String, Object> mergeDeep(@Nullable Map<?, ?> values, Map<?, ?> fallbacks) {
        Map<String, Object> merged = new TreeMap<>();
        if (values != null) {
            values.forEach((key, value) -> merged.put(String.valueOf(key), value));
        }
        fallbacks.forEach((key, fallback) -> {
            String name = String.valueOf(key);
            Object value = merged.get(name);
            if (value instanceof Map<?, ?> nested && fallback instanceof Map<?, ?> nestedFallback) {
                merged.put(name, mergeDeep(nested, nestedFallback));
            } else if (isUnset(value)) {
                merged.put(name, fallback);
            }
        });
        return Collections.unmodifiableMap(merged);
    }

    private static boolean isUnset(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.isEmpty();
            case Boolean flag -> !flag;
            case Number number -> number.doubleValue() == 0;
            case List<?> list -> list.isEmpty();
            case Map<?, ?> map -> map.isEmpty();
            default -> false;
        };
    }
}
