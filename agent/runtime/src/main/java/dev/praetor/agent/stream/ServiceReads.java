package dev.praetor.agent.stream;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.base.Lists;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.GatewayMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MethodRouter;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SidecarMethods;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Handles the queries for a service, on servers and client agents alike, so that its watchers cause few RPCs. A query
 * passes {@link StreamedHealth} and then {@link SharedQueries}. No other method passes either. Thread-safe.
 */
public final class ServiceReads implements AutoCloseable {

    /** The queries for a service whose response can be shared. */
    private static final List<Method<ServiceSpecificRequest, ? extends CatalogResponse>> SHARED = List.of(
            HealthMethods.SERVICE_NODES,
            HealthMethods.SERVICE_CHECKS,
            CatalogMethods.SERVICE_NODES,
            GatewayMethods.SERVICE_GATEWAYS);

    /** All other queries for a service. */
    private static final List<Method<ServiceSpecificRequest, ?>> UNSHARED = List.of(
            GatewayMethods.GATEWAY_SERVICES,
            GatewayMethods.GATEWAY_SERVICE_DUMP,
            SidecarMethods.INTENTION_UPSTREAMS,
            SidecarMethods.INTENTION_UPSTREAMS_DESTINATION,
            SidecarMethods.SERVICE_TOPOLOGY,
            SidecarMethods.VIRTUAL_IP_FOR_SERVICE);

    /**
     * The source of the views.
     *
     * @param inScope whether this agent should stream the service of a query
     * @param random must be thread-safe
     */
    public record Streams(
            Subscriptions source, Predicate<ServiceSpecificRequest> inScope, Timers timers, RandomGenerator random) {}

    private final MethodRouter router;
    private final @Nullable StreamedHealth views;

    /**
     * @param isForwarded whether a query leaves this process; a server's watch engine shares the others
     * @param streams {@code null} if this agent cannot open any
     */
    public ServiceReads(
            RuntimeConfig config,
            Router calls,
            Predicate<ServiceSpecificRequest> isForwarded,
            Clock clock,
            @Nullable Streams streams) {
        MethodRouter reads = new MethodRouter(calls);
        for (Method<ServiceSpecificRequest, ? extends CatalogResponse> method : SHARED) {
            reads = reads.with(method, next -> new SharedQueries<>(next, isForwarded, config.queryTimes(), clock));
        }
        views = streams == null || !config.get(RpcKeys.USE_STREAMING_BACKEND)
                ? null
                : new StreamedHealth(
                        reads.handlerOf(HealthMethods.SERVICE_NODES),
                        streams.source(),
                        streams.inScope(),
                        config.node().datacenter(),
                        config.queryTimes(),
                        streams.timers(),
                        streams.random(),
                        HeapPool.of(HeapShare.FOLLOWED_SERVICES));
        if (views != null) {
            for (Method<ServiceSpecificRequest, ?> method : Lists.concat(List.copyOf(SHARED), UNSHARED)) {
                reads = reads.with(method, views::queueing);
            }
            reads = reads.with(HealthMethods.SERVICE_NODES, _ -> views);
        }
        router = reads;
    }

    public MethodRouter router() {
        return router;
    }

    /** Returns {@code null} if this agent does not stream. */
    @Nullable
    StreamedHealth views() {
        return views;
    }

    /**
     * Returns the router for a server's agent cache. Nothing is streamed in process, but cached health queries are still
     * marked as streamed, as Consul clients expect (wire-grpc.md section 5.4).
     */
    public static Router markingStreamed(Router router) {
        return new MethodRouter(router)
                .with(
                        HealthMethods.SERVICE_NODES,
                        next -> (request, caller) -> StreamedHealth.isStreamable(request)
                                ? next.call(request, caller).map(ServiceReads::markStreamed)
                                : next.call(request, caller));
    }

    private static RpcResponse<IndexedCheckServiceNodes> markStreamed(RpcResponse<IndexedCheckServiceNodes> response) {
        QueryMeta marked = QueryMetaBuilder.from(response.value().meta())
                .backend(QueryMeta.STREAMING)
                .build();
        return new RpcResponse<>(new IndexedCheckServiceNodes(response.value().nodes(), marked), response.encodings());
    }

    @Override
    public void close() {
        if (views != null) {
            views.close();
        }
    }
}
