package dev.praetor.model.chain;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.chain.LoadBalancer;
import dev.praetor.model.config.chain.LoadBalancerCodec;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverConfigEntryCodec;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.config.chain.ServiceResolverSubsetCodec;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestinationBuilder;
import dev.praetor.model.config.chain.ServiceRouteDestinationCodec;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchBuilder;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchCodec;
import dev.praetor.model.config.chain.ServiceRouteMatch;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntryCodec;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryCodec;
import dev.praetor.model.config.entry.ServiceResolverPrioritizeByLocality;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compiles and validates discovery chains. Both are pure functions of the config entries; pass a
 * {@code RecordingLookup} to learn which entries a result or error depends on.
 */
public final class ChainCompiler {

    /** Also where validation ends, so a change needs a new cluster version. */
    private static final int MAX_MEBIBYTES = 8;

    private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The properties of a valid chain.
     *
     * @param protocol the protocol shared by all its services
     * @param routes whether it starts with a router or splitter
     */
    public record Summary(String protocol, boolean routes) {}

    private final EntryLookup entries;
    private final String service;
    private final String trustDomain;
    private final ChainOverrides overrides;
    private final Budget budget;
    private final ChainGraph graph;
    private final ProxyConfigEntry proxyDefaults;

    /** Every splitter with its nested splitters flattened. Only those that are still reachable become nodes. */
    private final Map<String, List<DiscoverySplit>> splits = new HashMap<>();

    private final Map<String, DiscoveryGraphNode> nodes = new TreeMap<>();
    private final Map<String, DiscoveryTarget> targets = new TreeMap<>();
    private boolean gatewayOverridden;
    private boolean timeoutOverridden;

    private ChainCompiler(
            EntryLookup entries, String service, String datacenter, String trustDomain, ChainOverrides overrides) {
        this.entries = entries;
        this.service = service;
        this.trustDomain = trustDomain;
        this.overrides = overrides;
        this.budget = budget(service);
        boolean routingEnabled = overrides.protocol().isEmpty() || Protocols.isHttp(overrides.protocol());
        this.graph = new ChainGraph(entries, service, datacenter, routingEnabled, budget).traverse();
        this.proxyDefaults = Objects.requireNonNullElse(entries.proxyDefaults(), ProxyConfigEntryCodec.ZERO);
    }

    /**
     * Compiles the chain of a service, without its virtual IPs.
     *
     * @param datacenter the datacenter of targets that name none
     * @throws ChainException if the chain is invalid or too large
     */
    public static CompiledDiscoveryChain compile(
            EntryLookup entries, String service, String datacenter, String trustDomain, ChainOverrides overrides) {
        return new ChainCompiler(entries, service, datacenter, trustDomain, overrides).build(datacenter);
    }

    /**
     * Validates the chain of a service without building it. Size alone never makes a chain invalid, because Consul has
     * no limit: validation ends where the chain is certain to be too large to compile.
     *
     * @throws ChainException if the chain is invalid
     */
    public static Summary validate(EntryLookup entries, String service) {
        // The datacenter affects only error messages, in which Consul always uses this name.
        ChainGraph graph = new ChainGraph(entries, service, "dc1", true, budget(service));
        try {
            graph.traverse();
        } catch (ChainException invalid) {
            if (!invalid.isOverLimit()) {
                throw invalid;
            }
            graph.requireHttpForRouting();
        }
        return new Summary(graph.protocol(), graph.routes());
    }

    /** A compiled chain can be exponential in the size of its entries. */
    private static Budget budget(String service) {
        return new Budget(
                (long) MAX_MEBIBYTES << 20,
                () -> ChainException.overLimit("discovery chain " + GoQuote.quote(service) + " exceeds the limit of "
                        + MAX_MEBIBYTES + " MiB; use fewer nested splitters or targets"));
    }

    private CompiledDiscoveryChain build(String datacenter) {
        graph.splitters().forEach(this::flatten);
        ServiceRouterConfigEntry router = graph.router();
        DiscoveryGraphNode start = router == null ? node(graph.edge(null)) : routerNode(router);
        ServiceConfigEntry defaults =
                Objects.requireNonNullElse(entries.serviceDefaults(service), ServiceConfigEntryCodec.ZERO);
        List<EnvoyExtension> extensions = Stream.concat(
                        Stream.ofNullable(proxyDefaults.envoyExtensions()),
                        Stream.ofNullable(defaults.envoyExtensions()))
                .flatMap(List::stream)
                .toList();
        return new CompiledDiscoveryChain(
                service,
                Target.DEFAULT,
                Target.DEFAULT,
                datacenter,
                customizationHash(),
                isDefault(start),
                overrides.protocol().isEmpty() ? graph.protocol() : overrides.protocol(),
                defaults.meta(),
                extensions.isEmpty() ? null : extensions,
                start.key(),
                Collections.unmodifiableMap(nodes),
                Collections.unmodifiableMap(targets),
                null,
                null);
    }

    private boolean isDefault(DiscoveryGraphNode start) {
        DiscoveryResolver resolver = start.resolver();
        return resolver != null
                && resolver.isDefault()
                && Objects.requireNonNull(targets.get(resolver.target()))
                        .service()
                        .equals(service);
    }

    /** Hashes the overrides that changed the chain. */
    private String customizationHash() {
        boolean protocolOverridden =
                graph.routingIgnored() || !overrides.protocol().equals(graph.protocol());
        ChainOverrides effective = new ChainOverrides(
                gatewayOverridden ? overrides.meshGatewayMode() : "",
                protocolOverridden ? overrides.protocol() : "",
                timeoutOverridden ? overrides.connectTimeout() : Duration.ZERO);
        return effective.equals(ChainOverrides.NONE) ? "" : effective.hash();
    }

    private DiscoveryGraphNode routerNode(ServiceRouterConfigEntry router) {
        ServiceRoute catchAll = new ServiceRoute(
                new ServiceRouteMatch(ServiceRouteHTTPMatchBuilder.from(ServiceRouteHTTPMatchCodec.ZERO)
                        .pathPrefix("/")
                        .build()),
                ServiceRouteDestinationBuilder.from(ServiceRouteDestinationCodec.ZERO)
                        .service(service)
                        .namespace(Target.DEFAULT)
                        .partition(Target.DEFAULT)
                        .build());
        List<DiscoveryRoute> routes = new ArrayList<>();
        for (ServiceRoute route : Objects.requireNonNullElse(router.routes(), List.<ServiceRoute>of())) {
            String next = node(graph.edge(route.destination())).key();
            budget.charge(next.length());
            routes.add(new DiscoveryRoute(route, next));
        }
        routes.add(new DiscoveryRoute(catchAll, node(graph.edge(null)).key()));
        return add(new DiscoveryGraphNode(
                DiscoveryGraphNode.ROUTER, Target.qualified(service), List.copyOf(routes), null, null, null));
    }

    private DiscoveryGraphNode node(ChainGraph.Edge edge) {
        return edge.split() ? splitterNode(edge.target().service()) : resolverNode(graph.resolved(edge.target()));
    }

    private DiscoveryGraphNode add(DiscoveryGraphNode node) {
        nodes.put(node.key(), node);
        return node;
    }

    private void flatten(String splitter, List<ServiceSplit> definitions) {
        List<DiscoverySplit> flat = new ArrayList<>();
        for (ServiceSplit split : definitions) {
            ChainGraph.Edge edge = graph.edge(splitter, split);
            if (edge.split()) {
                for (DiscoverySplit inner :
                        Objects.requireNonNull(splits.get(edge.target().service()))) {
                    flat.add(charged(NestedSplits.merge(split, inner), DiscoverySplitCodec.INSTANCE));
                }
            } else {
                DiscoverySplit direct =
                        new DiscoverySplit(split, split.weight(), node(edge).key());
                flat.add(charged(direct, DiscoverySplitCodec.INSTANCE));
            }
        }
        splits.put(splitter, List.copyOf(flat));
    }

    private DiscoveryGraphNode splitterNode(String splitter) {
        String name = Target.qualified(splitter);
        DiscoveryGraphNode known = nodes.get(DiscoveryGraphNode.SPLITTER + ":" + name);
        if (known != null) {
            return known;
        }
        LoadBalancer hashing = Objects.requireNonNull(graph.splitters().get(splitter)).stream()
                .map(split -> graph.edge(splitter, split))
                .filter(edge -> !edge.split())
                .flatMap(edge -> Stream.ofNullable(node(edge).loadBalancer()))
                .filter(balancer -> balancer.policy().equals("ring_hash")
                        || balancer.policy().equals("maglev"))
                .findFirst()
                .map(balancer -> charged(balancer, LoadBalancerCodec.INSTANCE))
                .orElse(null);
        return add(
                new DiscoveryGraphNode(DiscoveryGraphNode.SPLITTER, name, null, splits.get(splitter), null, hashing));
    }

    private DiscoveryGraphNode resolverNode(Target target) {
        DiscoveryGraphNode known = nodes.get(DiscoveryGraphNode.RESOLVER + ":" + target.id());
        if (known != null) {
            return known;
        }
        ServiceResolverConfigEntry entry = resolver(target);
        DiscoveryTarget primary = target(target);
        DiscoveryResolver resolver = new DiscoveryResolver(
                hasNoSettings(entry),
                primary.connectTimeout(),
                entry.requestTimeout(),
                primary.id(),
                failover(target, entry));
        return add(charged(
                new DiscoveryGraphNode(
                        DiscoveryGraphNode.RESOLVER, primary.id(), null, null, resolver, entry.loadBalancer()),
                DiscoveryGraphNodeCodec.INSTANCE));
    }

    private static boolean hasNoSettings(ServiceResolverConfigEntry resolver) {
        return resolver.defaultSubset().isEmpty()
                && (resolver.subsets() == null || resolver.subsets().isEmpty())
                && resolver.redirect() == null
                && (resolver.failover() == null || resolver.failover().isEmpty())
                && resolver.connectTimeout().isZero()
                && resolver.requestTimeout().isZero()
                && resolver.loadBalancer() == null
                && resolver.prioritizeByLocality() == null;
    }

    private @Nullable DiscoveryFailover failover(Target target, ServiceResolverConfigEntry resolver) {
        ServiceResolverFailover failover = ChainGraph.failoverOf(resolver, target);
        List<String> ids = graph.failoverTargets(target).stream()
                .map(next -> target(next).id())
                .toList();
        if (failover == null || ids.isEmpty()) {
            return null;
        }
        return new DiscoveryFailover(
                ids, failover.policy() == null ? proxyDefaults.failoverPolicy() : failover.policy(), null);
    }

    private DiscoveryTarget target(Target target) {
        return targets.computeIfAbsent(target.id(), _ -> charged(newTarget(target), DiscoveryTargetCodec.INSTANCE));
    }

    private DiscoveryTarget newTarget(Target target) {
        ServiceResolverConfigEntry resolver = resolver(target);
        ServiceConfigEntry defaults =
                Objects.requireNonNullElse(graph.defaultsOf(target), ServiceConfigEntryCodec.ZERO);
        boolean external = !defaults.externalSni().isEmpty();
        boolean dialedDirectly = defaults.transparentProxy().dialedDirectly()
                || proxyDefaults.transparentProxy().dialedDirectly();
        ServiceResolverSubset subset =
                resolver.subsets() == null ? null : resolver.subsets().get(target.subset());
        ServiceResolverPrioritizeByLocality priority = resolver.prioritizeByLocality() == null
                ? proxyDefaults.prioritizeByLocality()
                : resolver.prioritizeByLocality();
        return new DiscoveryTarget(
                target.id(),
                target.service(),
                target.subset(),
                Target.DEFAULT,
                Target.DEFAULT,
                target.datacenter(),
                target.peer(),
                null,
                new MeshGatewayConfig(external ? "" : gatewayMode(defaults)),
                Objects.requireNonNullElse(subset, ServiceResolverSubsetCodec.ZERO),
                new TransparentProxyConfig(0, dialedDirectly && !external),
                connectTimeout(resolver),
                external,
                external ? defaults.externalSni() : target.sni(trustDomain),
                target.sni(trustDomain),
                target.isLocal() ? priority : null);
    }

    private String gatewayMode(ServiceConfigEntry defaults) {
        String configured =
                (defaults.meshGateway().mode().isEmpty() ? proxyDefaults.meshGateway() : defaults.meshGateway()).mode();
        String mode = overrides.meshGatewayMode().isEmpty() ? configured : overrides.meshGatewayMode();
        gatewayOverridden |= !mode.equals(configured);
        return mode;
    }

    private Duration connectTimeout(ServiceResolverConfigEntry resolver) {
        Duration configured =
                resolver.connectTimeout().isPositive() ? resolver.connectTimeout() : DEFAULT_CONNECT_TIMEOUT;
        Duration timeout = overrides.connectTimeout().isPositive() ? overrides.connectTimeout() : configured;
        timeoutOverridden |= !timeout.equals(configured);
        return timeout;
    }

    private <T> T charged(T item, Codec<T> codec) {
        budget.charge((long) ChainGraph.ITEM_BYTES + MsgpackWriter.sizeOf(item, codec));
        return item;
    }

    private ServiceResolverConfigEntry resolver(Target target) {
        return Objects.requireNonNullElse(graph.resolverOf(target), ServiceResolverConfigEntryCodec.ZERO);
    }
}
