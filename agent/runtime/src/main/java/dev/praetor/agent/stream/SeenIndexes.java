package dev.praetor.agent.stream;

import dev.praetor.base.Lists;
import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedGatewayServices;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.IndexedKeyList;
import dev.praetor.model.kv.KeyPage;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of the local datacenter that this agent has seen in a response or an event: overall, which views
 * must reach, and per service and node, which the copies for an outage must reach. Thread-safe.
 */
final class SeenIndexes {

    private static final int MAX_NAMES = 16_384;
    private static final int MAX_BYTES = 3 << 20;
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

    private enum Kind {
        SERVICE,
        MESH_SERVICE,
        NODE
    }

    private record Name(Kind kind, String name) {
        Name {
            name = name.toLowerCase(Locale.ROOT);
        }
    }

    private final String datacenter;
    private final Clock clock;
    private final BoundedCache<Name, Mark> names = new BoundedCache<>(MAX_NAMES, MAX_BYTES);
    private volatile Mark latest;
    private volatile Runnable listener = () -> {};

    SeenIndexes(String datacenter, Clock clock) {
        this.datacenter = datacenter;
        this.clock = clock;
        latest = new Mark(0, 0, clock.nanoTime());
    }

    /** Sets the listener for changes of a service's or node's index. It must not block or take a lock. */
    void onChange(Runnable changed) {
        listener = changed;
    }

    Mark latest() {
        return latest;
    }

    long ofService(String service, boolean connect) {
        return indexOf(new Name(connect ? Kind.MESH_SERVICE : Kind.SERVICE, service));
    }

    long ofNode(String node) {
        return indexOf(new Name(Kind.NODE, node));
    }

    private long indexOf(Name name) {
        Mark mark = names.get(name);
        return mark == null ? 0 : mark.index();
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

    /** Returns a router that notes each read's response before its caller gets it. */
    Router observing(Router router) {
        return new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                Reply<RpcResponse<R>> reply = router.call(method, request, caller);
                if (method.routing().optionsOf(request) == null || !isLocal(method, request)) {
                    return reply;
                }
                return reply.map(response -> {
                    noteResponse(request, response.value());
                    return response;
                });
            }
        };
    }

    /** Notes the instances of a service at an index. */
    synchronized void note(ViewKey key, long index, List<CheckServiceNode> instances) {
        raise(index);
        raise(key.connect() ? Kind.MESH_SERVICE : Kind.SERVICE, key.service(), index);
        instances.forEach(this::noteInstance);
    }

    private synchronized void noteResponse(Object request, Object response) {
        raise(raftIndex(response));
        switch (response) {
            case IndexedCheckServiceNodes found
            when request instanceof ServiceSpecificRequest read && !read.ingress() ->
                note(ViewKey.of(read), found.meta().index(), Lists.orEmpty(found.nodes()));
            case IndexedServiceNodes found
            when request instanceof ServiceSpecificRequest read ->
                note(ViewKey.of(read), found.meta().index(), List.of());
            case PreparedQueryExecuteResponse found
            when found.datacenter().equals(datacenter) ->
                Lists.orEmpty(found.nodes()).forEach(this::noteInstance);
            case IndexedHealthChecks found ->
                Lists.orEmpty(found.healthChecks()).forEach(this::noteCheck);
            case IndexedNodes found -> Lists.orEmpty(found.nodes()).forEach(this::noteNode);
            case IndexedNodeServices found -> {
                NodeServices content = found.nodeServices();
                if (content != null) {
                    noteNode(content.node());
                    Objects.requireNonNullElse(content.services(), Map.<String, NodeService>of())
                            .values()
                            .forEach(this::noteService);
                }
            }
            default -> {}
        }
    }

    /** Lists the responses that applications act on. Not every index is a Raft index: that of user events is a hash. */
    private static long raftIndex(Object response) {
        return switch (response) {
            case CatalogResponse found -> found.meta().index();
            case HealthPage found -> found.meta().index();
            case IndexedNodeServiceList found -> found.meta().index();
            case IndexedServiceList found -> found.meta().index();
            case IndexedNodeDump found -> found.meta().index();
            case IndexedNodesWithGateways found -> found.meta().index();
            case IndexedGatewayServices found -> found.meta().index();
            case IndexedDirEntries found -> found.meta().index();
            case IndexedKeyList found -> found.meta().index();
            case KeyPage found -> found.meta().index();
            case IndexedSessions found -> found.meta().index();
            case ConfigEntryResponse found -> found.meta().index();
            case IndexedConfigEntries found -> found.meta().index();
            case FollowResponse found -> found.meta().index();
            default -> 0;
        };
    }

    private void noteInstance(CheckServiceNode instance) {
        noteNode(instance.node());
        noteService(instance.service());
        Lists.orEmpty(instance.checks()).forEach(this::noteCheck);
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

    private void raise(Kind kind, String text, long index) {
        Name name = new Name(kind, text);
        Mark known = names.get(name);
        long now = clock.nanoTime();
        if (!text.isEmpty() && (known == null || known.yieldsTo(index, now))) {
            raise(index);
            names.put(name, new Mark(index, 0, now), NAME_BYTES + 2L * text.length());
            listener.run();
        }
    }
}
