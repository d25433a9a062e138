package dev.praetor.model.central;

import dev.praetor.model.catalog.AccessLogsConfigCodec;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.ExposeConfigCodec;
import dev.praetor.model.catalog.MeshGatewayConfigCodec;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.TransparentProxyConfigCodec;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamBuilder;
import dev.praetor.model.config.EntryLookup;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Estimates what a proxy registered. An agent stores its proxies in the catalog with the central configuration merged,
 * so a setting that equals the central one is taken to be inherited.
 */
public final class Inheritance {

    private Inheritance() {}

    /** Returns a proxy or gateway without the settings that the given entries would supply. */
    public static NodeService strip(EntryLookup entries, NodeService service) {
        ConnectProxyConfig proxy = service.proxy();
        ServiceConfigResponse central = CentralConfig.resolve(entries, CentralConfig.request(service));
        ConnectProxyConfig stripped = ConnectProxyConfigBuilder.from(proxy)
                .config(strip(proxy.config(), central.proxyConfig()))
                .mode(strip(proxy.mode(), central.mode(), ""))
                .mutualTlsMode(strip(proxy.mutualTlsMode(), central.mutualTlsMode(), ""))
                .meshGateway(strip(proxy.meshGateway(), central.meshGateway(), MeshGatewayConfigCodec.ZERO))
                .expose(strip(proxy.expose(), central.expose(), ExposeConfigCodec.ZERO))
                .accessLogs(strip(proxy.accessLogs(), central.accessLogs(), AccessLogsConfigCodec.ZERO))
                .transparentProxy(
                        strip(proxy.transparentProxy(), central.transparentProxy(), TransparentProxyConfigCodec.ZERO))
                .build();
        return NodeServiceBuilder.from(service)
                .proxy(ConnectProxyConfigBuilder.from(stripped)
                        .upstreams(strip(proxy.upstreams(), central))
                        .build())
                .build();
    }

    private static @Nullable List<Upstream> strip(@Nullable List<Upstream> upstreams, ServiceConfigResponse central) {
        if (upstreams == null || central.upstreamConfigs() == null) {
            return upstreams;
        }
        Map<PeeredServiceName, Map<String, Object>> configs = new HashMap<>();
        central.upstreamConfigs()
                .forEach(each -> configs.put(each.upstream(), Objects.requireNonNullElse(each.config(), Map.of())));
        return upstreams.stream()
                .filter(upstream -> !upstream.centrallyConfigured())
                .map(upstream -> ProxyMerge.isService(upstream)
                        ? strip(upstream, configs.getOrDefault(ProxyMerge.name(upstream), Map.of()))
                        : upstream)
                .toList();
    }

    private static Upstream strip(Upstream upstream, Map<String, Object> central) {
        return UpstreamBuilder.from(upstream)
                .config(strip(upstream.config(), central))
                .meshGateway(strip(upstream.meshGateway(), ProxyMerge.gateway(central), MeshGatewayConfigCodec.ZERO))
                .build();
    }

    private static @Nullable Map<String, Object> strip(
            @Nullable Map<String, Object> config, @Nullable Map<String, Object> central) {
        if (config == null || central == null) {
            return config;
        }
        Map<String, Object> remaining = new TreeMap<>(config);
        central.forEach(remaining::remove);
        return Collections.unmodifiableMap(remaining);
    }

    private static <T> T strip(T value, T central, T unset) {
        return value.equals(central) ? unset : value;
    }
}
