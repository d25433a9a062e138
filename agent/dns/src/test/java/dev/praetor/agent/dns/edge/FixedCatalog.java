package dev.praetor.agent.dns.edge;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeSelectors;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.model.query.QueryDNSOptions;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SidecarMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A fake catalog that responds immediately from test data, caches encodings as a server does, and can hold replies.
 * Thread-safe.
 */
final class FixedCatalog implements Router {

    /** The number of calls that wait for the datacenter or prepared query named {@code silent}. */
    final AtomicInteger unanswered = new AtomicInteger();

    /** The number of nodes in all node lists so far. */
    final AtomicInteger listedNodes = new AtomicInteger();

    /** The result of every search for a service address. */
    volatile List<ServiceNode> addressMatches = List.of();

    private final ConcurrentMap<String, RpcResponse<IndexedCheckServiceNodes>> services = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, RpcResponse<IndexedNodeServices>> nodes = new ConcurrentHashMap<>();
    private final Map<String, Prepared> queries = new ConcurrentHashMap<>();
    private final List<Runnable> held = new ArrayList<>();
    private boolean holding;
    private volatile boolean failing;

    /** Adds an instance. An empty address means the node's address. */
    void add(String service, Node node, String address, int port, ServicePort... named) {
        NodeService instance = new NodeServiceBuilder()
                .id(service + "-" + port)
                .service(service)
                .address(address)
                .port(port)
                .ports(named.length == 0 ? null : List.of(named))
                .weights(new Weights(1, 1))
                .build();
        add(node, instance);
    }

    void add(Node node, NodeService instance) {
        put(node);
        services.merge(
                instance.service(),
                cached(new IndexedCheckServiceNodes(List.of(new CheckServiceNode(node, instance, List.of())), meta())),
                (old, added) -> {
                    List<CheckServiceNode> both = new ArrayList<>(instances(old));
                    both.addAll(instances(added));
                    return cached(new IndexedCheckServiceNodes(both, meta()));
                });
    }

    private static List<CheckServiceNode> instances(RpcResponse<IndexedCheckServiceNodes> answer) {
        List<CheckServiceNode> nodes = answer.value().nodes();
        return nodes == null ? List.of() : nodes;
    }

    /** A prepared query's results and TTL. */
    private record Prepared(String service, String ttl) {}

    /** Adds a prepared query, or replaces the one of that name. */
    void query(String name, String service, String ttl) {
        queries.put(name, new Prepared(service, ttl));
    }

    /** Adds a node. */
    Node node(String name, String address) {
        Node node =
                new NodeBuilder().node(name).address(address).datacenter("dc1").build();
        put(node);
        return node;
    }

    void put(Node node) {
        nodes.put(node.node(), cached(new IndexedNodeServices(new NodeServices(node, Map.of()), meta())));
    }

    /** Holds all replies from now on, until {@link #release}. */
    synchronized void hold() {
        holding = true;
    }

    void release() {
        List<Runnable> toRelease;
        synchronized (this) {
            holding = false;
            toRelease = new ArrayList<>(held);
            held.clear();
        }
        toRelease.forEach(Runnable::run);
    }

    /** How many replies are held back. */
    synchronized int heldReplies() {
        return held.size();
    }

    /** Sets whether subsequent calls fail. */
    void fail(boolean fails) {
        failing = fails;
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (failing) {
            return Reply.failed(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
        }
        if (method.routing().datacenter().apply(request).equals("silent")
                || (request instanceof PreparedQueryExecuteRequest query
                        && query.queryIdOrName().equals("silent"))) {
            unanswered.incrementAndGet();
            return new PendingReply<>(unanswered::decrementAndGet);
        }
        if (!List.of("", "dc1").contains(method.routing().datacenter().apply(request))) {
            return Reply.failed(new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, "No path to datacenter"));
        }
        if (request instanceof PreparedQueryExecuteRequest execute && !queries.containsKey(execute.queryIdOrName())) {
            return Reply.failed(new RpcException(ErrorCode.QUERY_NOT_FOUND, "Query not found"));
        }
        Reply<RpcResponse<R>> reply = Reply.of(answer(method, request));
        synchronized (this) {
            if (!holding) {
                return reply;
            }
            PendingReply<RpcResponse<R>> pending = new PendingReply<>();
            held.add(() -> reply.whenDone(pending::complete));
            return pending;
        }
    }

    @SuppressWarnings("unchecked") // the method determines the response type
    private <Q, R> RpcResponse<R> answer(Method<Q, R> method, Q request) {
        if (method.equals(HealthMethods.SERVICE_NODES)) {
            String name = ((ServiceSpecificRequest) request).serviceName();
            return (RpcResponse<R>)
                    services.getOrDefault(name, cached(new IndexedCheckServiceNodes(List.of(), meta())));
        }
        if (method.equals(QueryMethods.EXECUTE)) {
            Prepared query =
                    Objects.requireNonNull(queries.get(((PreparedQueryExecuteRequest) request).queryIdOrName()));
            RpcResponse<IndexedCheckServiceNodes> found = Objects.requireNonNull(services.get(query.service()));
            PreparedQueryExecuteResponse answer = new PreparedQueryExecuteResponseBuilder()
                    .service(query.service())
                    .nodes(found.value().nodes())
                    .dns(new QueryDNSOptions(query.ttl()))
                    .datacenter("dc1")
                    .build();
            return (RpcResponse<R>) new RpcResponse<>(answer, found.encodings());
        }
        if (method.equals(CatalogMethods.NODE_SERVICES)) {
            String name = ((NodeSpecificRequest) request).node();
            return (RpcResponse<R>) nodes.getOrDefault(name, cached(new IndexedNodeServices(null, meta())));
        }
        if (method.equals(CatalogMethods.LIST_NODES)) {
            List<Node> entries = new ArrayList<>();
            nodes.values().forEach(answer -> entries.add(nodeOf(answer)));
            Filter<Node> filter =
                    nodeFilter(((DCSpecificRequest) request).options().filter());
            entries.removeIf(node -> !filter.test(node));
            listedNodes.addAndGet(entries.size());
            return (RpcResponse<R>) cached(new IndexedNodes(entries, meta()));
        }
        if (method.equals(CatalogMethods.SERVICE_NODES)) {
            return (RpcResponse<R>) cached(new IndexedServiceNodes(addressMatches, meta()));
        }
        if (method.equals(CatalogMethods.LIST_DATACENTERS)) {
            return (RpcResponse<R>) new RpcResponse<>(List.of("dc1"), Encodings.NONE);
        }
        if (method.equals(SidecarMethods.VIRTUAL_IP_FOR_SERVICE)) {
            return (RpcResponse<R>) new RpcResponse<>("240.0.0.1", Encodings.NONE);
        }
        throw new IllegalArgumentException(method.name());
    }

    private static @Nullable Node nodeOf(RpcResponse<IndexedNodeServices> answer) {
        NodeServices found = answer.value().nodeServices();
        return found == null ? null : found.node();
    }

    private static Filter<Node> nodeFilter(String expression) {
        try {
            return Filter.compile(expression, NodeSelectors.ALL);
        } catch (FilterException invalid) {
            throw new IllegalArgumentException(invalid);
        }
    }

    private static QueryMeta meta() {
        return new QueryMetaBuilder().index(1).build();
    }

    private static <R> RpcResponse<R> cached(R value) {
        ConcurrentMap<Object, byte[]> byFormat = new ConcurrentHashMap<>();
        Encodings encodings = (format, encoder) -> {
            byte[] bytes = byFormat.get(format);
            return bytes == null ? byFormat.computeIfAbsent(format, unseen -> encoder.get()) : bytes;
        };
        return new RpcResponse<>(value, encodings);
    }
}
