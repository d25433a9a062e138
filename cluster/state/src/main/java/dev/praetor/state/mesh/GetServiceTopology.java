package dev.praetor.state.mesh;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.ServiceLinks;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.mesh.IntentionDecision;
import dev.praetor.model.mesh.ServiceTopology;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a service's upstreams and downstreams (http-api.md row 158). A service calls the upstreams of its proxies. If
 * it is native or has a transparent proxy, it also calls every service that intentions allow.
 *
 * @param gatewayKind the kind of an ingress or API gateway, which calls the services behind it; otherwise empty
 */
public record GetServiceTopology(String service, String gatewayKind, boolean defaultAllow)
        implements Query<ServiceTopology> {

    private static final List<String> ROUTING_KINDS = List.of("service-router", "service-splitter", "service-resolver");

    private static final List<Table<?>> TABLES = List.of(
            CatalogTables.NODES,
            CatalogTables.SERVICES,
            CatalogTables.CHECKS,
            ConfigTables.ENTRIES,
            VirtualIpTables.ASSIGNED);

    @Override
    public Indexed<ServiceTopology> run(StateSnapshot snapshot) {
        IntentionDecisions decisions = new IntentionDecisions(snapshot, defaultAllow);
        List<NodeService> own = gatewayKind.isEmpty() ? MeshInstances.of(snapshot, service) : List.of();
        Map<String, String> upstreams = upstreams(snapshot, own, decisions);
        Map<String, String> downstreams = downstreams(snapshot, decisions);
        Map<String, IntentionDecision> outbound = new TreeMap<>();
        upstreams.keySet().forEach(name -> outbound.put(name, decisions.between(service, name)));
        Map<String, IntentionDecision> inbound = new TreeMap<>();
        downstreams.keySet().forEach(name -> inbound.put(name, decisions.between(name, service)));
        ServiceTopology topology = new ServiceTopology(
                instances(snapshot, upstreams.keySet()),
                instances(snapshot, downstreams.keySet()),
                outbound,
                inbound,
                gatewayKind.isEmpty() ? protocol(snapshot) : gatewayProtocol(snapshot),
                !own.isEmpty() && own.stream().allMatch(GetServiceTopology::isTransparent),
                upstreams,
                downstreams,
                null,
                null);
        long index = TABLES.stream()
                .mapToLong(table -> snapshot.table(table).lastChange())
                .max()
                .orElseThrow();
        return snapshot.indexed(index, topology);
    }

    private Map<String, String> upstreams(StateReader state, List<NodeService> own, IntentionDecisions decisions) {
        Map<String, String> sources = new TreeMap<>();
        own.stream()
                .flatMap(GetServiceTopology::upstreamNames)
                .forEach(name -> sources.put(name, ServiceTopology.REGISTRATION));
        if (!gatewayKind.isEmpty()) {
            String kind = gatewayKind.equals(GatewayLinks.INGRESS) ? gatewayKind : BoundAPIGatewayConfigEntry.KIND;
            servicesBehind(state, FindEntries.get(state, kind, service))
                    .forEach(name -> sources.put(name, ServiceTopology.REGISTRATION));
        }
        if (own.stream().anyMatch(GetServiceTopology::followsIntentions)) {
            for (String name : new ListIntentionUpstreams(service, false, defaultAllow)
                    .upstreams(state)
                    .names()) {
                sources.putIfAbsent(name, source(decisions.between(service, name)));
            }
        }
        sources.replaceAll((name, source) -> isOnlyRouted(state, name) ? ServiceTopology.ROUTING_CONFIG : source);
        return sources;
    }

    private static boolean isOnlyRouted(StateReader state, String name) {
        return !MeshInstances.isTypical(state, name)
                && ROUTING_KINDS.stream().anyMatch(kind -> FindEntries.get(state, kind, name) != null);
    }

    private Map<String, String> downstreams(StateReader state, IntentionDecisions decisions) {
        Set<String> routedHere = namesRoutedHere(state);
        Map<String, String> sources = new TreeMap<>();
        for (String kind : List.of(GatewayLinks.INGRESS, BoundAPIGatewayConfigEntry.KIND)) {
            for (ConfigEntry gateway : FindEntries.ofKind(state, kind)) {
                if (servicesBehind(state, gateway).map(Names::lower).anyMatch(routedHere::contains)) {
                    sources.put(gateway.name(), ServiceTopology.REGISTRATION);
                }
            }
        }
        for (ServiceInstance instance : MeshInstances.all(state)) {
            String name = CatalogTables.destination(instance.service());
            if (upstreamNames(instance.service()).map(Names::lower).anyMatch(routedHere::contains)) {
                sources.put(name, ServiceTopology.REGISTRATION);
            } else if (followsIntentions(instance.service())
                    && !Names.same(name, service)
                    && MeshInstances.isTypical(state, name)) {
                IntentionDecision decision = decisions.between(name, service);
                if (decision.mayConnect()) {
                    sources.putIfAbsent(name, source(decision));
                }
            }
        }
        return sources;
    }

    /** Returns the lowercase names of this service and of those whose routing entries lead to it. */
    private Set<String> namesRoutedHere(StateReader state) {
        Map<String, List<String>> referrers = new HashMap<>();
        for (String kind : ROUTING_KINDS) {
            for (ConfigEntry entry : FindEntries.ofKind(state, kind)) {
                for (String target : ServiceLinks.of(entry)) {
                    referrers
                            .computeIfAbsent(Names.lower(target), _ -> new ArrayList<>())
                            .add(Names.lower(entry.name()));
                }
            }
        }
        Set<String> found = new HashSet<>();
        ArrayDeque<String> pending = new ArrayDeque<>(List.of(Names.lower(service)));
        while (!pending.isEmpty()) {
            String name = pending.remove();
            if (found.add(name)) {
                pending.addAll(referrers.getOrDefault(name, List.of()));
            }
        }
        return found;
    }

    private static Stream<String> upstreamNames(NodeService proxy) {
        List<Upstream> upstreams = proxy.proxy().upstreams();
        return upstreams == null
                ? Stream.empty()
                : upstreams.stream()
                        .filter(upstream -> !upstream.destinationType().equals("prepared_query"))
                        .map(Upstream::destinationName)
                        .filter(name -> !name.equals("*"));
    }

    private static boolean isTransparent(NodeService proxy) {
        return proxy.proxy().mode().equals("transparent");
    }

    private static boolean followsIntentions(NodeService instance) {
        return isTransparent(instance) || instance.connect().connectNative();
    }

    private static String source(IntentionDecision decision) {
        if (decision.hasExact()) {
            return ServiceTopology.SPECIFIC_INTENTION;
        }
        return decision.defaultAllow() ? ServiceTopology.DEFAULT_ALLOW : ServiceTopology.WILDCARD_INTENTION;
    }

    /** Returns the instances and proxies of the services. Consul's agents would count a repeated one twice. */
    private static List<CheckServiceNode> instances(StateSnapshot snapshot, Set<String> names) {
        List<CheckServiceNode> instances = new ArrayList<>();
        for (String name : names) {
            instances.addAll(
                    new ListCheckServiceNodes(name, false).run(snapshot).value());
            instances.addAll(TerminatingGateways.health(Scope.LOCAL, name, true)
                    .run(snapshot)
                    .value());
        }
        return instances.stream().distinct().toList();
    }

    private static Stream<String> servicesBehind(StateReader state, @Nullable ConfigEntry gateway) {
        return gateway instanceof BoundAPIGatewayConfigEntry bound
                ? bound.services().routes().keySet().stream()
                : GatewayLinks.of(state, gateway).stream()
                        .map(link -> link.service().name());
    }

    /** Returns {@code http} if all listeners use HTTP, or an empty string if the gateway has no entry. */
    private String gatewayProtocol(StateReader state) {
        List<String> protocols = switch (FindEntries.get(state, gatewayKind, service)) {
            case IngressGatewayConfigEntry ingress
            when ingress.listeners() != null ->
                ingress.listeners().stream().map(IngressListener::protocol).toList();
            case APIGatewayConfigEntry api
            when api.listeners() != null ->
                api.listeners().stream().map(APIGatewayListener::protocol).toList();
            case null, default -> List.of();
        };
        if (protocols.isEmpty()) {
            return "";
        }
        return protocols.stream().allMatch(Protocols::isHttp) ? "http" : "tcp";
    }

    private String protocol(StateReader state) {
        if (FindEntries.get(state, ServiceConfigEntry.KIND, service) instanceof ServiceConfigEntry own
                && !own.protocol().isEmpty()) {
            return own.protocol();
        }
        String protocol = FindEntries.get(state, ProxyConfigEntry.KIND, "global") instanceof ProxyConfigEntry proxies
                ? Protocols.ofProxyConfig(proxies.config())
                : "";
        return protocol.isEmpty() ? "tcp" : protocol;
    }

    @Override
    public Interest interest() {
        return new Interest.AnyOf(
                TABLES.stream().map(table -> table.interest(Scope.LOCAL)).toList());
    }
}
