package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.memory.Budget;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.extension.Lambda;
import dev.praetor.envoy.inbound.ClientIdentity;
import dev.praetor.envoy.inbound.InboundSecurity;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.ServiceSettings;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.outbound.ChainRoutes;
import dev.praetor.envoy.outbound.Clusters;
import dev.praetor.envoy.outbound.Endpoints;
import dev.praetor.envoy.outbound.HostNames;
import dev.praetor.envoy.outbound.Names;
import dev.praetor.envoy.rbac.EnforceableIntentions;
import dev.praetor.envoy.rbac.JwksClusters;
import dev.praetor.envoy.rbac.JwtKeys;
import dev.praetor.envoy.rbac.PolicyVersion;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.gateway.LinkedService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A service behind a terminating gateway. Its value lists the service's clusters, endpoints and routes. */
record TerminatedService(
        LinkedService link, String datacenter, GatewaySettings.Dialing dialing, ListenerOptions options)
        implements Derived<Manifest> {
    /** A filter chain. Its server name is also the name of its cluster and of its routes. */
    record Chain(String serverName, Encoded encoded, boolean usesRds, JwtKeys keys) {}

    /** Half of the limit for the listener, so that one service cannot close it for the others. */
    private static final int MAX_CHAIN_BYTES = 16 << 20;

    private static final List<String> SAN_TYPES = List.of("URI", "DNS", "EMAIL", "IP_ADDRESS");

    Derived<List<Chain>> chains() {
        return new FilterChainsOf(this);
    }

    @Override
    public Manifest compute(Reader reader) {
        ServiceSettings settings = reader.get(new Input.ServiceDefaults(link.name()));
        ServiceResolver.Value resolver = reader.get(new ServiceResolver(link.name()));
        Message common = GatewayCluster.fields(dialing, false).with("transport_socket", transportSocket());
        Message fields = Protocols.isHttp2(settings.protocol()) ? HttpProtocols.useHttp2(common) : common;
        Optional<EnvoyExtension> lambda = Lambda.find(settings.extensions());
        boolean http = Protocols.isHttp(settings.protocol());
        Manifest.Builder manifest = new Manifest.Builder();
        subsets(reader).forEach((sni, subset) -> {
            Message cluster = Clusters.balance(resolver.applyTimeout(fields), resolver.balancer())
                    .with("upstream_connection_options.tcp_keepalive", dialing.keepalive());
            if (lambda.isPresent()) {
                manifest.add(new FixedResource(
                        ResourceType.CLUSTER, Lambda.cluster(lambda.get(), cluster.with("name", sni))));
            } else {
                Endpoints endpoints = new Endpoints(
                        sni,
                        new Input.PlainInstances(link.name(), subset.filter()),
                        subset.onlyPassing(),
                        null,
                        datacenter);
                new GatewayCluster(endpoints, cluster, dialing).addTo(manifest);
            }
            if (http) {
                // Rewriting the host would invalidate the signature of a Lambda invocation.
                manifest.add(routes(reader, sni, resolver, lambda.isEmpty() && !link.disableAutoHostRewrite()));
            }
        });
        destinations(reader).forEach((sni, host) -> {
            Message cluster = Addresses.cluster(
                            sni, Addresses.socket(host, settings.destination().port()))
                    .withAll(fields);
            manifest.add(new FixedResource(
                    ResourceType.CLUSTER,
                    Addresses.isIp(host)
                            ? cluster.with("type", "STATIC")
                            : HostNames.dns(cluster, false, dialing.ipv6())));
            if (http) {
                manifest.add(routes(reader, sni, resolver, false));
            }
        });
        if (http) {
            reader.get(new EnforceableIntentions.Warnings(link.name())).forEach(manifest::warn);
            manifest.attempt(
                    "JWT providers",
                    Set.of(ResourceType.CLUSTER),
                    () -> manifest.addAll(reader.get(new JwksClusters())));
        }
        return manifest.build();
    }

    /** Returns the subsets by server name; none for a destination without instances in the catalog. */
    private Map<String, ServiceResolverSubset> subsets(Reader reader) {
        Map<String, ServiceResolverSubset> subsets = new TreeMap<>();
        if (destinations(reader).isEmpty() || reader.get(new HasInstances(new Input.PlainInstances(link.name(), "")))) {
            String trustDomain = reader.get(new TrustDomain());
            reader.get(new ServiceResolver(link.name()))
                    .subsets()
                    .forEach((name, subset) ->
                            subsets.put(ServiceResolver.sni(name, link.name(), datacenter, trustDomain), subset));
        }
        return subsets;
    }

    /** Returns the addresses of a destination by server name. */
    private Map<String, String> destinations(Reader reader) {
        Map<String, String> hosts = new TreeMap<>();
        for (String host : Lists.orEmpty(
                reader.get(new Input.ServiceDefaults(link.name())).destination().addresses())) {
            hosts.putIfAbsent(
                    Names.externalCluster(link.name(), host, datacenter, reader.get(new TrustDomain())), host);
        }
        return hosts;
    }

    private static ResourceKey routes(Reader reader, String name, ServiceResolver.Value resolver, boolean rewriteHost) {
        Message route = Routes.toCluster(name)
                .with("route.hash_policy", ChainRoutes.hashPolicies(resolver.balancer()))
                .with("route.timeout", ChainRoutes.timeout(resolver.requestTimeout()))
                .withIf(rewriteHost, "route.auto_host_rewrite", true);
        return new FixedResource(
                ResourceType.ROUTE,
                Routes.configuration(name, name, List.of(route)).withAll(ChainRoutes.validation(reader)));
    }

    /** As in Consul, only a CA file turns on TLS. */
    private @Nullable Message transportSocket() {
        if (link.caFile().isEmpty()) {
            return null;
        }
        List<Message> names = SAN_TYPES.stream()
                .map(type -> Message.of("san_type", type).with("matcher.exact", link.sni()))
                .toList();
        Message context = Message.of("tls_params", Message.EMPTY)
                .with("validation_context.trusted_ca.filename", link.caFile())
                .withIf(!link.sni().isEmpty(), "validation_context.match_typed_subject_alt_names", names)
                .withIf(
                        !link.certFile().isEmpty() && !link.keyFile().isEmpty(),
                        "tls_certificates",
                        List.of(ServerTls.files(link.certFile(), link.keyFile())));
        return MeshTls.socket(Message.any("envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext")
                .with("common_tls_context", context)
                .with("sni", EnvoyRanges.sni(link.sni())));
    }

    private record FilterChainsOf(TerminatedService service) implements Derived<List<Chain>> {
        @Override
        public List<Chain> compute(Reader reader) {
            String name = service.link().name();
            ServiceSettings settings = reader.get(new Input.ServiceDefaults(name));
            // The gateway's policy omits a service whose version is unavailable, so the listener must omit it too.
            reader.get(new PolicyVersion(name));
            UnaryOperator<Message> secure =
                    new InboundSecurity(new MeshTls(name, false), settings.protocol(), List.of()).read(reader);
            Budget budget = Budget.of(
                    MAX_CHAIN_BYTES,
                    "the service's share of the listener",
                    "use fewer intentions, subsets or addresses");
            boolean http = Protocols.isHttp(settings.protocol());
            JwtKeys keys = http ? JwtKeys.read(reader, name) : JwtKeys.NONE;
            List<Chain> chains = new ArrayList<>();
            for (String sni : Stream.concat(
                            service.subsets(reader).keySet().stream(), service.destinations(reader).keySet().stream())
                    .toList()) {
                Message chain = secure.apply(Message.of("filters", List.of(filter(reader, sni, settings.protocol()))));
                Message patched = Lambda.find(settings.extensions())
                        .map(lambda -> Lambda.filterChain(lambda, chain))
                        .orElse(chain);
                Encoded encoded = SniListeners.matchingExactly(List.of(sni), patched)
                        .encode("envoy.config.listener.v3.FilterChain");
                budget.charge(encoded.size());
                chains.add(new Chain(sni, encoded, http, keys));
            }
            return List.copyOf(chains);
        }

        private Message filter(Reader reader, String sni, String protocol) {
            String statPrefix = "upstream." + Names.stats(service.link().name(), service.datacenter());
            if (!Protocols.isHttp(protocol)) {
                return service.options().tcpProxy(statPrefix, sni);
            }
            Message fields = Routes.rds(sni, service.dialing().fetchTimeout())
                    .withAll(ClientIdentity.isSanitized(reader) ? Message.EMPTY : ClientIdentity.FORWARDING);
            return service.options().httpManager(statPrefix, protocol, List.of(), fields);
        }
    }
}
