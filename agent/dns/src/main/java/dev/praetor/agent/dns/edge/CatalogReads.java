package dev.praetor.agent.dns.edge;

import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.cache.Cached;
import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.answer.Lookup;
import dev.praetor.base.Lists;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.HealthFilter;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySource;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SidecarMethods;
import dev.praetor.protocol.UnsupportedMethods;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Catalog queries for DNS. Responses come from the agent cache, or from any server within the staleness limit
 * (semantics.md 10.12). The watch engine behind the router caches frequently read results and their encodings until
 * they change. Thread-safe.
 */
final class CatalogReads {

    private static final Duration STALE = Duration.ofSeconds(5);

    private final DnsSettings settings;
    private final String nodeName;
    private final Router router;
    private final AgentCache cache;
    private final QuerySlots slots;
    private final Sample staleQueries;
    private final Supplier<String> token;
    private volatile QueryOptions options;
    private final int healthFilter;

    /**
     * @param nodeName this agent's node name
     * @param token sent with every query; may change at runtime
     * @param staleQueries counts responses that are more than five seconds stale
     */
    CatalogReads(
            DnsSettings settings,
            String nodeName,
            Router router,
            Supplier<String> token,
            AgentCache cache,
            QuerySlots slots,
            Sample staleQueries) {
        this.settings = settings;
        this.nodeName = nodeName;
        this.router = router;
        this.token = token;
        this.cache = cache;
        this.slots = slots;
        this.staleQueries = staleQueries;
        options = new QueryOptionsBuilder()
                .token(token.get())
                .allowStale(settings.staleness().allowStale())
                .maxStaleDuration(settings.staleness().maximum())
                .useCache(settings.staleness().useCache())
                .maxAge(settings.staleness().cacheMaximumAge())
                .build();
        healthFilter = settings.onlyPassing() ? HealthFilter.ONLY_PASSING : HealthFilter.NOT_CRITICAL;
    }

    /** Returns the service instances that pass the health filter. */
    Reply<RpcResponse<IndexedCheckServiceNodes>> service(Lookup.Service lookup) {
        boolean tagged = !lookup.tag().isEmpty();
        return read(
                        lookup.datacenter(),
                        HealthMethods.SERVICE_NODES,
                        queryOptions -> new ServiceSpecificRequestBuilder()
                                .datacenter(lookup.datacenter())
                                .serviceName(lookup.name())
                                .peerName(lookup.peer())
                                .serviceTags(tagged ? List.of(lookup.tag()) : null)
                                .tagFilter(tagged)
                                .healthFilterType(healthFilter)
                                .connect(lookup.connect())
                                .ingress(!lookup.gatewayKind().isEmpty())
                                .serviceKind(lookup.gatewayKind())
                                .options(queryOptions)
                                .build(),
                        IndexedCheckServiceNodes::meta)
                .map(response ->
                        lookup.gatewayKind().equals(APIGatewayConfigEntry.KIND) ? onlyApiGateways(response) : response);
    }

    /** Consul's servers and older ones ignore the kind, and return ingress gateways. */
    private static RpcResponse<IndexedCheckServiceNodes> onlyApiGateways(
            RpcResponse<IndexedCheckServiceNodes> response) {
        List<CheckServiceNode> gateways = Lists.orEmpty(response.value().nodes()).stream()
                .filter(instance ->
                        instance.service() != null && instance.service().kind().equals(APIGatewayConfigEntry.KIND))
                .toList();
        return new RpcResponse<>(
                new IndexedCheckServiceNodes(gateways, response.value().meta()), Encodings.NONE);
    }

    /** Looks up a node by name or ID. */
    Reply<RpcResponse<IndexedNodeServices>> node(Lookup.Node lookup) {
        return read(
                lookup.datacenter(),
                CatalogMethods.NODE_SERVICES,
                queryOptions -> new NodeSpecificRequest(
                        lookup.datacenter(), lookup.nameOrId(), lookup.peer(), false, queryOptions),
                IndexedNodeServices::meta);
    }

    /**
     * Executes a prepared query.
     *
     * @param client the client's address, for queries that sort by proximity
     */
    Reply<RpcResponse<PreparedQueryExecuteResponse>> query(Lookup.Prepared lookup, String client) {
        Function<QueryOptions, PreparedQueryExecuteRequest> request = queryOptions -> new PreparedQueryExecuteRequest(
                lookup.datacenter(),
                lookup.idOrName(),
                0,
                false,
                new QuerySource("", "", "", "", false, client),
                new QuerySource(settings.datacenter(), "", nodeName, "", false, ""),
                queryOptions);
        QueryOptions options = options();
        return slots.execute(
                lookup,
                () -> options.useCache()
                        ? cache.read(
                                        new CacheRequest<>(
                                                QueryMethods.EXECUTE,
                                                request,
                                                _ -> 0,
                                                CacheRequest.Kind.SIMPLE,
                                                options.token()),
                                        options)
                                .map(Cached::response)
                        : fetch(QueryMethods.EXECUTE, request, PreparedQueryExecuteResponse::meta));
    }

    /** Returns a service's virtual IP, or an empty string if it has none or some servers lack virtual IPs. */
    Reply<String> virtualIp(Lookup.Virtual lookup, boolean preferIpv6) {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .datacenter(settings.datacenter())
                .serviceName(lookup.service())
                .serviceTags(preferIpv6 ? List.of(ServiceVirtualIp.PREFER_IPV6) : null)
                .peerName(lookup.peer())
                .options(options())
                .build();
        return slots.read(
                        settings.datacenter(),
                        () -> router.call(SidecarMethods.VIRTUAL_IP_FOR_SERVICE, request, Caller.SELF))
                .map(RpcResponse::value)
                .otherwise(cause -> UnsupportedMethods.isCause(cause) ? Reply.of("") : Reply.failed(cause));
    }

    /** Lists all known datacenters. */
    Reply<List<String>> datacenters() {
        return slots.read(
                        settings.datacenter(),
                        () -> router.call(
                                CatalogMethods.LIST_DATACENTERS, new DatacentersRequest(options()), Caller.SELF))
                .map(RpcResponse::value);
    }

    /** Lists the local datacenter's nodes that match a filter expression. */
    Reply<RpcResponse<IndexedNodes>> nodes(String filter) {
        return read(
                settings.datacenter(),
                CatalogMethods.LIST_NODES,
                queryOptions -> new DCSpecificRequest(
                        settings.datacenter(),
                        null,
                        new QuerySource(settings.datacenter(), "", "", "", false, ""),
                        "",
                        QueryOptionsBuilder.from(queryOptions).filter(filter).build()),
                IndexedNodes::meta);
    }

    /** Lists the instances that have the given service address. */
    Reply<RpcResponse<IndexedServiceNodes>> servicesAt(String address) {
        return read(
                settings.datacenter(),
                CatalogMethods.SERVICE_NODES,
                queryOptions -> new ServiceSpecificRequestBuilder()
                        .datacenter(settings.datacenter())
                        .serviceAddress(address)
                        .options(queryOptions)
                        .build(),
                IndexedServiceNodes::meta);
    }

    /** Returns the shared query options with the current token. */
    private QueryOptions options() {
        QueryOptions last = options;
        String now = token.get();
        if (!last.token().equals(now)) {
            last = QueryOptionsBuilder.from(last).token(now).build();
            options = last;
        }
        return last;
    }

    private <Q, R> Reply<RpcResponse<R>> read(
            String datacenter, Method<Q, R> method, Function<QueryOptions, Q> request, Function<R, QueryMeta> meta) {
        return slots.read(datacenter, () -> fetch(method, request, meta));
    }

    private <Q, R> Reply<RpcResponse<R>> fetch(
            Method<Q, R> method, Function<QueryOptions, Q> request, Function<R, QueryMeta> meta) {
        QueryOptions options = options();
        if (options.useCache()) {
            CacheRequest<Q, R> cacheRequest = CacheRequest.refreshed(
                    method, request, reply -> meta.apply(reply).index(), "dns");
            return cache.read(cacheRequest, options).map(Cached::response);
        }
        Reply<RpcResponse<R>> reply = router.call(method, request.apply(options), Caller.SELF);
        return options.allowStale()
                ? reply.then(answer -> enforceMaxStale(method, request, answer, meta.apply(answer.value())))
                : reply;
    }

    private <Q, R> Reply<RpcResponse<R>> enforceMaxStale(
            Method<Q, R> method, Function<QueryOptions, Q> request, RpcResponse<R> response, QueryMeta meta) {
        if (meta.lastContact().compareTo(settings.staleness().maximum()) > 0) {
            return router.call(
                    method,
                    request.apply(QueryOptionsBuilder.from(options())
                            .allowStale(false)
                            .build()),
                    Caller.SELF);
        }
        if (meta.lastContact().compareTo(STALE) > 0) {
            staleQueries.increment();
        }
        return Reply.of(response);
    }
}
