package dev.praetor.agent.stream;

import dev.praetor.agent.limit.Calls;
import dev.praetor.base.Lists;
import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.time.Clock;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.follow.FollowRequest;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of the local datacenter that this agent has seen in a response or an event: overall, which views
 * must reach, and per service and node, which the copies for an outage must reach. Thread-safe.
 */
final class SeenIndexes implements Calls.Observer {

    private static final int MAX_NEEDED = 16_384;
    private static final int MAX_NEEDED_BYTES = 3 << 20;
    private static final int MAX_OTHERS = 4096;
    private static final int MAX_OTHER_BYTES = 1 << 20;
    private static final int NAME_BYTES = 160;

    /**
     * After this time, a lower index replaces a higher one, because a rebuilt cluster starts again at 1. Every view and
     * copy has been compared with the higher one by then.
     */
    private static final Duration MEMORY = Duration.ofMinutes(5);

    /** @param sequence counts the changes of the index, so it never decreases */
    record Mark(long index, long sequence, long seenAt) {

        boolean yieldsTo(long other, long now) {
            return other > index || (other < index && now - seenAt > MEMORY.toNanos());
        }
    }

    enum Kind {
        SERVICE,
        MESH_SERVICE,
        NODE
    }

    /** A service or node whose index is tracked. */
    record Name(Kind kind, String name) {
        Name {
            name = name.toLowerCase(Locale.ROOT);
        }

        static Name ofService(String service, boolean connect) {
            return new Name(connect ? Kind.MESH_SERVICE : Kind.SERVICE, service);
        }

        static Name ofNode(String node) {
            return new Name(Kind.NODE, node);
        }

        long bytes() {
            return NAME_BYTES + 2L * name.length();
        }
    }

    private final String datacenter;
    private final Clock clock;

    /** The names that copies depend on. They are kept apart, so that a list of all checks cannot evict them. */
    private final BoundedCache<Name, Mark> needed = new BoundedCache<>(MAX_NEEDED, MAX_NEEDED_BYTES);

    /** The names that a lookup in flight may turn out to depend on. */
    private final BoundedCache<Name, Mark> others = new BoundedCache<>(MAX_OTHERS, MAX_OTHER_BYTES);

    private volatile Mark latest;
    private volatile Runnable listener = () -> {};
    private volatile ObjLongConsumer<ViewKey> serviceListener = (_, _) -> {};

    SeenIndexes(String datacenter, Clock clock) {
        this.datacenter = datacenter;
        this.clock = clock;
        latest = new Mark(0, 0, clock.nanoTime());
    }

    /** Sets the listener for changes of an index that has been looked up here. It must not block or take a lock. */
    void onChange(Runnable changed) {
        listener = changed;
    }

    /** Sets the listener for the index of each health query and view, which a snapshot restore can lower. */
    void onService(ObjLongConsumer<ViewKey> seen) {
        serviceListener = seen;
    }

    Mark latest() {
        return latest;
    }

    /** Returns the newest index of a name that a copy depends on. */
    synchronized long indexOf(Name name) {
        Mark mark = needed.get(name);
        if (mark == null) {
            mark = Objects.requireNonNullElse(others.get(name), new Mark(0, 0, clock.nanoTime()));
            others.remove(name);
            needed.put(name, mark, name.bytes());
        }
        return mark.index();
    }

    /** Stops protecting the names that no copy depends on any more from eviction. */
    synchronized void retain(Set<Name> stillNeeded) {
        for (Name name : needed.keys()) {
            if (!stillNeeded.contains(name)) {
                others.put(name, Objects.requireNonNull(needed.get(name)), name.bytes());
                needed.remove(name);
            }
        }
    }

    /** Returns whether a request is about this datacenter's own data. Other indexes are not comparable. */
    <Q> boolean isLocal(Method<Q, ?> method, Q request) {
        String target = method.routing().datacenter().apply(request);
        return (target.isEmpty() || target.equals(datacenter))
                && switch (request) {
                    case ServiceSpecificRequest read -> read.peerName().isEmpty();
                    case NodeSpecificRequest read -> read.peerName().isEmpty();
                    default -> true;
                };
    }

    /** Notes the response to a read or transaction. */
    @Override
    public <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response) {
        boolean returnsState = method.routing().optionsOf(request) != null || request instanceof TxnRequest;
        if (!returnsState || !isLocal(method, request)) {
            return;
        }
        if (response.value() instanceof IndexedCheckServiceNodes found
                && request instanceof ServiceSpecificRequest read
                && method.name().equals(HealthMethods.SERVICE_NODES.name())
                && !read.ingress()
                && read.options().at() == null) {
            note(ViewKey.of(read), found.meta().index(), Lists.orEmpty(found.nodes()));
        } else {
            noteResponse(request, response.value());
        }
    }

    /** Notes the index of a service, with all of its instances or those that an event has updated. */
    void note(ViewKey key, long index, List<CheckServiceNode> instances) {
        synchronized (this) {
            raise(key, index);
            noteInstances(instances);
        }
        serviceListener.accept(key, index);
    }

    /** A prepared query and a transaction have no index, so only their rows count. */
    private synchronized void noteResponse(Object request, Object response) {
        if (response instanceof OrderedResponse ordered) {
            raise(ordered.meta().index());
        }
        switch (response) {
            case IndexedServiceNodes found
            when request instanceof ServiceSpecificRequest read ->
                raise(ViewKey.of(read), found.meta().index());
            case FollowResponse found
            when request instanceof FollowRequest read -> {
                ServiceSpecificRequest service = read.target().service();
                if (service != null && service.peerName().isEmpty() && !service.ingress()) {
                    raise(ViewKey.of(service), found.meta().index());
                }
                noteInstances(found.nodes());
            }
            case PreparedQueryExecuteResponse found
            when found.datacenter().equals(datacenter) -> noteInstances(found.nodes());
            case IndexedCheckServiceNodes found -> noteInstances(found.nodes());
            case HealthPage found -> noteInstances(found.nodes());
            case IndexedNodesWithGateways found -> noteInstances(found.nodes());
            case IndexedHealthChecks found ->
                Lists.orEmpty(found.healthChecks()).forEach(this::noteCheck);
            case IndexedNodes found -> Lists.orEmpty(found.nodes()).forEach(this::noteNode);
            case IndexedNodeServices found
            when request instanceof NodeSpecificRequest read -> {
                NodeServices content = Objects.requireNonNullElse(found.nodeServices(), new NodeServices(null, null));
                Map<String, NodeService> services = Objects.requireNonNullElse(content.services(), Map.of());
                noteNodeRead(read, found.meta().index(), content.node(), services.values());
            }
            case IndexedNodeServiceList found
            when request instanceof NodeSpecificRequest read -> {
                NodeServiceList content = found.nodeServices();
                noteNodeRead(read, found.meta().index(), content.node(), Lists.orEmpty(content.services()));
            }
            case TxnResponse found -> noteResults(found);
            case TxnReadResponse found -> noteResults(found.response());
            default -> {}
        }
    }

    private void noteNodeRead(
            NodeSpecificRequest read, long index, @Nullable Node node, Collection<NodeService> services) {
        if (node == null) {
            raise(Kind.NODE, read.node(), index);
        }
        noteNode(node);
        services.forEach(this::noteService);
    }

    private void noteResults(TxnResponse response) {
        for (TxnResult result : Lists.orEmpty(response.results())) {
            if (result.kv() != null) {
                raise(result.kv().raftIndex().modifyIndex());
            }
            noteNode(result.node());
            noteService(result.service());
            if (result.check() != null) {
                noteCheck(result.check());
            }
        }
    }

    private void noteInstances(@Nullable List<CheckServiceNode> instances) {
        for (CheckServiceNode instance : Lists.orEmpty(instances)) {
            noteNode(instance.node());
            noteService(instance.service());
            Lists.orEmpty(instance.checks()).forEach(this::noteCheck);
        }
    }

    private void noteNode(@Nullable Node node) {
        if (node != null && node.peerName().isEmpty()) {
            raise(Kind.NODE, node.node(), node.raftIndex().modifyIndex());
        }
    }

    private void noteService(@Nullable NodeService service) {
        if (service != null && service.peerName().isEmpty()) {
            raise(Kind.SERVICE, service.service(), service.raftIndex().modifyIndex());
        }
    }

    private void noteCheck(HealthCheck check) {
        if (check.peerName().isEmpty()) {
            boolean ofNode = check.serviceId().isEmpty();
            raise(
                    ofNode ? Kind.NODE : Kind.SERVICE,
                    ofNode ? check.node() : check.serviceName(),
                    check.raftIndex().modifyIndex());
        }
    }

    private void raise(long index) {
        long now = clock.nanoTime();
        Mark known = latest;
        if (index > 0 && known.yieldsTo(index, now)) {
            latest = new Mark(index, known.sequence() + 1, now);
        }
    }

    private void raise(ViewKey key, long index) {
        raise(index);
        raise(key.connect() ? Kind.MESH_SERVICE : Kind.SERVICE, key.service(), index);
    }

    private void raise(Kind kind, String text, long index) {
        Name name = new Name(kind, text);
        Mark ofCopy = needed.get(name);
        Mark known = ofCopy == null ? others.get(name) : ofCopy;
        long now = clock.nanoTime();
        if (text.isEmpty() || (known != null && !known.yieldsTo(index, now))) {
            return;
        }
        raise(index);
        (ofCopy == null ? others : needed).put(name, new Mark(index, 0, now), name.bytes());
        if (ofCopy != null) {
            listener.run();
        }
    }
}
