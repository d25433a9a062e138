package dev.praetor.model.central;

import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.DestinationConfigCodec;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntryCodec;
import dev.praetor.model.config.entry.RateLimitsCodec;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryCodec;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.QueryOptionsCodec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the central configuration of proxies and gateways. All methods are pure. */
public final class CentralConfig {

    static final String TRANSPARENT = "transparent";

    private static final String SIDECAR = "connect-proxy";
    private static final Set<String> KINDS =
            Set.of(SIDECAR, "mesh-gateway", "terminating-gateway", "ingress-gateway", "api-gateway");

    private CentralConfig() {}

    /** Returns whether services of a kind use central configuration. */
    public static boolean appliesTo(String serviceKind) {
        return KINDS.contains(serviceKind);
    }

    /** Returns the request for a proxy's or gateway's defaults, with an empty datacenter and default options. */
    public static ServiceConfigRequest request(NodeService service) {
        ConnectProxyConfig proxy = service.proxy();
        boolean sidecar = service.kind().equals(SIDECAR);
        List<PeeredServiceName> upstreams = sidecar && proxy.upstreams() != null
                ? proxy.upstreams().stream()
                        .filter(ProxyMerge::isService)
                        .map(ProxyMerge::name)
                        .toList()
                : List.of();
        return new ServiceConfigRequest(
                sidecar ? proxy.destinationServiceName() : service.service(),
                "",
                proxy.meshGateway(),
                proxy.mode(),
                upstreams,
                QueryOptionsCodec.ZERO);
    }

    /** Merges the central configuration into a proxy or gateway. Returns any other service unchanged. */
    public static NodeService apply(EntryLookup entries, NodeService service) {
        return appliesTo(service.kind()) ? merge(resolve(entries, request(service)), service) : service;
    }

    /**
     * Fills the settings that a proxy or gateway leaves unset. Pass the service as registered, not as merged earlier.
     */
    public static NodeService merge(ServiceConfigResponse defaults, NodeService service) {
        return NodeServiceBuilder.from(service)
                .proxy(ProxyMerge.merge(defaults, service.proxy()))
                .build();
    }

    /** Overrides the proxy defaults with the service's defaults. The response has no query metadata. */
    public static ServiceConfigResponse resolve(EntryLookup entries, ServiceConfigRequest request) {
        if (request.upstreamIds() != null) {
            return resolveLegacy(entries, request, request.upstreamIds());
        }
        ProxyConfigEntry proxies = Objects.requireNonNullElse(entries.proxyDefaults(), ProxyConfigEntryCodec.ZERO);
        ServiceConfigEntry service =
                Objects.requireNonNullElse(entries.serviceDefaults(request.name()), ServiceConfigEntryCodec.ZERO);
        String mode = ProxyMerge.merge(service.mode(), proxies.mode());
        boolean hasUpstreams = mode.equals(TRANSPARENT)
                || request.mode().equals(TRANSPARENT)
                || (request.upstreamServiceNames() != null
                        && !request.upstreamServiceNames().isEmpty());
        List<OpaqueUpstreamConfig> upstreams =
                hasUpstreams ? UpstreamDefaults.resolve(entries, request, proxies, service) : List.of();
        List<EnvoyExtension> extensions = Stream.concat(
                        Stream.ofNullable(proxies.envoyExtensions()), Stream.ofNullable(service.envoyExtensions()))
                .flatMap(List::stream)
                .toList();
        return new ServiceConfigResponse(
                proxyConfig(proxies, service),
                upstreams.isEmpty() ? null : upstreams,
                null,
                ProxyMerge.merge(service.meshGateway(), proxies.meshGateway()),
                ProxyMerge.merge(service.expose(), proxies.expose()),
                ProxyMerge.merge(service.transparentProxy(), proxies.transparentProxy()),
                ProxyMerge.merge(service.mutualTlsMode(), proxies.mutualTlsMode()),
                mode,
                Objects.requireNonNullElse(service.destination(), DestinationConfigCodec.ZERO),
                proxies.accessLogs(),
                Objects.requireNonNullElse(service.rateLimits(), RateLimitsCodec.ZERO),
                service.meta(),
                extensions.isEmpty() ? null : extensions,
                QueryMetaCodec.ZERO);
    }

    /** Responds to an agent before Consul 1.15, whose upstream names have no peer. */
    private static ServiceConfigResponse resolveLegacy(
            EntryLookup entries, ServiceConfigRequest request, List<ServiceId> ids) {
        ServiceConfigResponse response = resolve(
                entries,
                ServiceConfigRequestBuilder.from(request)
                        .upstreamServiceNames(ids.stream()
                                .map(id -> PeeredServiceName.of(id.id(), ""))
                                .toList())
                        .upstreamIds(null)
                        .build());
        List<LegacyUpstreamConfig> upstreams = Stream.ofNullable(response.upstreamConfigs())
                .flatMap(List::stream)
                .filter(resolved -> resolved.upstream().peer().isEmpty())
                .map(resolved -> new LegacyUpstreamConfig(
                        new ServiceId(resolved.upstream().serviceName().name()), resolved.config()))
                .toList();
        return ServiceConfigResponseBuilder.from(response)
                .upstreamConfigs(null)
                .upstreamIdConfigs(upstreams)
                .build();
    }

    private static @Nullable Map<String, Object> proxyConfig(ProxyConfigEntry proxies, ServiceConfigEntry service) {
        Map<String, Object> config = new TreeMap<>();
        if (proxies.config() != null) {
            config.putAll(proxies.config());
        }
        UpstreamDefaults.put(config, UpstreamDefaults.PROTOCOL, service.protocol());
        UpstreamDefaults.put(config, "balance_inbound_connections", service.balanceInboundConnections());
        UpstreamDefaults.put(config, "max_inbound_connections", Math.max(0L, service.maxInboundConnections()));
        UpstreamDefaults.put(config, "local_connect_timeout_ms", Math.max(0L, service.localConnectTimeoutMs()));
        UpstreamDefaults.put(config, "local_request_timeout_ms", Math.max(0L, service.localRequestTimeoutMs()));
        UpstreamDefaults.put(
                config, "max_request_headers_kb", (long) Objects.requireNonNullElse(service.maxRequestHeadersKb(), 0));
        return config.isEmpty() ? null : Collections.unmodifiableMap(config);
    }
}
