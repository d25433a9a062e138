package dev.praetor.mesh.explain;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamCodec;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryChainRequest;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.connect.ConnectionExplanation;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryCheck;
import dev.praetor.model.intention.IntentionQueryCheckResponse;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.DiscoveryChainMethods;
import dev.praetor.protocol.GatewayMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the facts about a connection from the servers with the caller's token. Serves one request. */
public final class ConnectionReader {

    /** Bounds the number of reads for one explanation. */
    private static final int MAX_TARGETS = 32;

    private final Router router;
    private final Caller caller;
    private final String datacenter;
    private final QueryOptions options;
    private final boolean defaultAllow;

    /**
     * @param options the token and consistency mode of all reads
     * @param defaultAllow whether proxies allow a connection that matches no intention
     */
    public ConnectionReader(
            Router router, Caller caller, String datacenter, QueryOptions options, boolean defaultAllow) {
        this.router = router;
        this.caller = caller;
        this.datacenter = datacenter;
        this.options = options;
        this.defaultAllow = defaultAllow;
    }

    /**
     * Explains a connection. Fails unless the token can read both services.
     *
     * @param proxies the status of the datacenter's proxies, as far as it is known; need not be filtered by ACLs
     */
    public Reply<ConnectionExplanation> explain(
            String source, String destination, List<ProxyStatus> proxies, Instant now) {
        return requireRead(source)
                .then(_ -> requireRead(destination))
                .then(_ -> call(
                        HealthMethods.SERVICE_NODES,
                        request(source, datacenter, "")
                                .connect(true)
                                .mergeCentralConfig(true)
                                .build()))
                .map(found -> new Source(
                        source,
                        Objects.requireNonNullElse(found.nodes(), List.of()),
                        found.meta().resultsFilteredByAcls()))
                .then(from -> from.instances().isEmpty() ? gateway(from) : Reply.of(from))
                .then(from -> chain(from, destination).then(chain -> facts(from, destination, chain, proxies)))
                .map(facts -> Explainer.explain(facts, now));
    }

    /** Returns a source without mesh instances as an ingress or API gateway, if it is one. */
    private Reply<Source> gateway(Source source) {
        return call(
                        HealthMethods.SERVICE_NODES,
                        request(source.name(), datacenter, "").build())
                .then(found -> {
                    if (isEmpty(found) && !source.filtered()) {
                        return Reply.of(Source.unregistered(source.name()));
                    }
                    Source gateway = new Source(source.name(), Lists.orEmpty(found.nodes()), source.filtered());
                    return gateway.gatewayKind()
                            .map(kind -> attempt(routedServices(source.name(), kind))
                                    .map(routed ->
                                            new Source(source.name(), gateway.instances(), source.filtered(), routed)))
                            .orElseGet(() -> Reply.of(source));
                });
    }

    private Reply<List<String>> routedServices(String gateway, String kind) {
        if (kind.equals(Proxy.INGRESS_GATEWAY)) {
            return call(
                            GatewayMethods.GATEWAY_SERVICES,
                            request(gateway, datacenter, "").build())
                    .map(found -> Lists.orEmpty(found.services()).stream()
                            .map(link -> link.service().name())
                            .toList());
        }
        return call(
                        ConfigMethods.GET,
                        new ConfigEntryQuery(BoundAPIGatewayConfigEntry.KIND, gateway, datacenter, options))
                .map(found -> found.entry() instanceof BoundAPIGatewayConfigEntry bound
                        ? List.copyOf(bound.services().routes().keySet())
                        : List.of());
    }

    private Reply<Facts> facts(
            Source source, String destination, Lookup<CompiledDiscoveryChain> chain, List<ProxyStatus> proxies) {
        Upstream upstream = source.upstream(destination).orElse(UpstreamCodec.ZERO);
        Branch direct = Branch.direct(destination, datacenter, upstream.destinationPeer(), upstream.meshGateway());
        List<Branch> branches = chain.value() != null
                ? Branch.of(chain.value())
                : chain.error().isEmpty() ? List.of(direct) : List.of();
        Map<String, DiscoveryTarget> targets = new LinkedHashMap<>();
        branches.stream()
                .flatMap(branch -> branch.targets().stream())
                .distinct()
                .limit(MAX_TARGETS)
                .forEach(target -> targets.put(target.id(), target));
        List<String> services = targets.values().stream()
                .filter(target -> target.peer().isEmpty())
                .map(DiscoveryTarget::service)
                .distinct()
                .toList();
        return each(targets.keySet(), id -> instances(Objects.requireNonNull(targets.get(id))))
                .then(instances -> each(services, service -> authorization(source.name(), service))
                        .then(authorizations -> hops(targets, instances)
                                .then(hops -> roots(source)
                                        .then(roots -> unregistered(targets, instances)
                                                .map(unregistered -> new Facts(
                                                        source,
                                                        destination,
                                                        datacenter,
                                                        chain,
                                                        branches,
                                                        instances,
                                                        hops,
                                                        roots,
                                                        authorizations,
                                                        proxies,
                                                        unregistered))))));
    }

    /** Tells a mistyped name from a service that lacks a sidecar. */
    private Reply<Set<String>> unregistered(
            Map<String, DiscoveryTarget> targets, Map<String, Lookup<IndexedCheckServiceNodes>> instances) {
        List<String> empty = targets.values().stream()
                .filter(target ->
                        target.peer().isEmpty() && target.subset().filter().isEmpty())
                .map(DiscoveryTarget::id)
                .filter(id -> isEmpty(Objects.requireNonNull(instances.get(id)).value()))
                .toList();
        return linkedInstances(empty, targets)
                .map(plain -> plain.entrySet().stream()
                        .filter(target -> isEmpty(target.getValue().value()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    /** Whether a read succeeded and found nothing, not even something that ACLs hide. */
    private static boolean isEmpty(@Nullable IndexedCheckServiceNodes found) {
        return found != null
                && Lists.orEmpty(found.nodes()).isEmpty()
                && !found.meta().resultsFilteredByAcls();
    }

    private Reply<Hops> hops(
            Map<String, DiscoveryTarget> targets, Map<String, Lookup<IndexedCheckServiceNodes>> instances) {
        List<String> datacenters = targets.values().stream()
                .flatMap(target -> Hops.gatewayDatacenters(target, datacenter).stream())
                .distinct()
                .toList();
        List<String> peers = targets.values().stream()
                .map(DiscoveryTarget::peer)
                .filter(peer -> !peer.isEmpty())
                .distinct()
                .toList();
        List<String> terminated = instances.entrySet().stream()
                .filter(target -> Hops.isTerminated(target.getValue().value()))
                .map(Map.Entry::getKey)
                .toList();
        return each(datacenters, this::meshGateways)
                .then(gateways -> each(peers, this::peering)
                        .then(peerings -> linkedInstances(terminated, targets)
                                .map(linked -> new Hops(gateways, peerings, linked))));
    }

    private Reply<IndexedCheckServiceNodes> meshGateways(String location) {
        return call(
                        InternalMethods.SERVICE_DUMP,
                        new ServiceDumpRequest(
                                location, Proxy.MESH_GATEWAY, true, true, QuerySourceCodec.ZERO, "", options))
                .map(found -> new IndexedCheckServiceNodes(found.nodes(), found.meta()));
    }

    /** Only the leader knows the state of the stream, so the read is never stale. */
    private Reply<Optional<Peering>> peering(String peer) {
        QueryOptions fromLeader =
                QueryOptionsBuilder.from(options).allowStale(false).build();
        return call(PeeringMethods.READ, new PeeringQuery(datacenter, peer, "", fromLeader))
                .map(found -> found.all().stream().findFirst());
    }

    /** Skips destinations, which have addresses instead of instances. */
    private Reply<Map<String, Lookup<IndexedCheckServiceNodes>>> linkedInstances(
            List<String> ids, Map<String, DiscoveryTarget> targets) {
        Function<String, DiscoveryTarget> target = id -> Objects.requireNonNull(targets.get(id));
        return each(ids, target.andThen(this::isDestination))
                .then(destinations -> each(
                        ids.stream()
                                .filter(id -> !Lookup.of(true).equals(destinations.get(id)))
                                .toList(),
                        target.andThen(this::plainInstances)));
    }

    private Reply<Boolean> isDestination(DiscoveryTarget target) {
        return call(
                        ConfigMethods.GET,
                        new ConfigEntryQuery(ServiceConfigEntry.KIND, target.service(), target.datacenter(), options))
                .map(found -> found.entry() instanceof ServiceConfigEntry defaults && defaults.destination() != null);
    }

    private Reply<IndexedCheckServiceNodes> plainInstances(DiscoveryTarget target) {
        return call(
                HealthMethods.SERVICE_NODES,
                request(target.service(), target.datacenter(), target.subset().filter())
                        .build());
    }

    /** Reading a chain or the roots initializes the CA, so both are skipped for a source that does not use them. */
    private Reply<Lookup<CompiledDiscoveryChain>> chain(Source source, String destination) {
        Upstream upstream = source.upstream(destination).orElse(UpstreamCodec.ZERO);
        if ((source.sidecarsFor(destination).isEmpty() && source.gatewayKind().isEmpty())
                || !upstream.destinationPeer().isEmpty()) {
            return Reply.of(Lookup.missing(""));
        }
        String protocol =
                Limits.config(source, destination, "protocol").protocol().toLowerCase(Locale.ROOT);
        DiscoveryChainRequest request = new DiscoveryChainRequest(
                destination,
                upstream.datacenter(),
                "",
                "",
                upstream.meshGateway(),
                protocol,
                Duration.ZERO,
                datacenter,
                options);
        return attempt(call(DiscoveryChainMethods.GET, request)
                .map(response -> Objects.requireNonNull(response.chain(), "the servers returned no chain")));
    }

    private Reply<Lookup<IndexedCARoots>> roots(Source source) {
        if (source.instances().isEmpty()) {
            return Reply.of(Lookup.missing(""));
        }
        return attempt(call(
                ConnectCaMethods.ROOTS, new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options)));
    }

    private Reply<IndexedCheckServiceNodes> instances(DiscoveryTarget target) {
        String location = target.peer().isEmpty() ? target.datacenter() : datacenter;
        return call(
                HealthMethods.SERVICE_NODES,
                request(
                                target.service(),
                                location,
                                new Input.Instances(
                                                target.service(),
                                                location,
                                                target.subset().filter())
                                        .queryFilter())
                        .peerName(target.peer())
                        .connect(true)
                        .build());
    }

    private ServiceSpecificRequestBuilder request(String service, String location, String filter) {
        return new ServiceSpecificRequestBuilder()
                .datacenter(location)
                .serviceName(service)
                .options(QueryOptionsBuilder.from(options).filter(filter).build());
    }

    private Reply<Facts.Authorization> authorization(String source, String service) {
        IntentionQueryMatch match = new IntentionQueryMatch(
                IntentionQueryMatch.DESTINATION,
                List.of(new IntentionMatchEntry("", Intention.DEFAULT_NAMESPACE, service)),
                false);
        IntentionQueryRequest request = new IntentionQueryRequest(datacenter, "", match, null, null, options);
        return call(IntentionMethods.MATCH, request)
                .map(ConnectionReader::onlyMatch)
                .map(intentions ->
                        new Facts.Authorization(Intentions.isAllowed(intentions, source, defaultAllow), intentions));
    }

    private static List<Intention> onlyMatch(IndexedIntentionMatches response) {
        List<Intention> first = response.matches() == null || response.matches().isEmpty()
                ? null
                : response.matches().getFirst();
        return first == null ? List.of() : first;
    }

    /** An intention check fails without service:read on its destination, whereas the catalog returns an empty list. */
    private Reply<IntentionQueryCheckResponse> requireRead(String service) {
        IntentionQueryCheck check = new IntentionQueryCheck(
                Intention.DEFAULT_NAMESPACE, service, Intention.DEFAULT_NAMESPACE, service, "", "", Intention.CONSUL);
        return call(IntentionMethods.CHECK, new IntentionQueryRequest(datacenter, "", null, check, null, options));
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
        return router.call(method, request, caller).map(response -> response.value());
    }

    /** Reads one key after the other. */
    private static <T> Reply<Map<String, Lookup<T>>> each(Collection<String> keys, Function<String, Reply<T>> read) {
        Reply<Map<String, Lookup<T>>> all = Reply.of(new LinkedHashMap<>());
        for (String key : keys) {
            all = all.then(results -> attempt(read.apply(key)).map(result -> {
                results.put(key, result);
                return results;
            }));
        }
        return all;
    }

    private static <T> Reply<Lookup<T>> attempt(Reply<T> read) {
        return read.<Lookup<T>>map(Lookup::of).otherwise(cause -> Reply.of(Lookup.failed(cause)));
    }
}
