package dev.praetor.agent.sync;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthUpdate;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.maintenance.MaintenanceUpdate;
import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fake catalog for one node that responds immediately, and can fail or hold responses on request. Like Consul's
 * servers, it knows no health reports. Not thread-safe.
 */
final class FakeCatalog implements Router {

    final Map<String, NodeService> services = new TreeMap<>();
    final Map<String, HealthCheck> checks = new TreeMap<>();
    final List<String> writes = new ArrayList<>();

    /** The tokens of the writes. */
    final List<String> tokens = new ArrayList<>();

    /** The pending removals reported with services. Acknowledged removals are deleted. */
    final List<PendingRemoval> removals = new ArrayList<>();

    /** The maintenance orders reported with services. */
    final List<MaintenanceOrder> orders = new ArrayList<>();

    /** Responds to the steps of maintenance orders. */
    Function<MaintenanceUpdate, Reply<Boolean>> onOrderUpdate = _ -> Reply.of(false);

    /** The tokens that no longer exist. */
    final Set<String> deletedTokens = new HashSet<>();

    /** Returns the error for a registration, or an empty string to accept it. */
    Function<RegisterRequest, String> rejection = _ -> "";

    /** Runs after each accepted registration. */
    Runnable onRegistered = () -> {};

    int rejected;

    final List<Runnable> held = new ArrayList<>();

    @Nullable
    Node node;

    @Nullable
    String failure;

    /** The last contact that stale reads report. */
    Duration lag = Duration.ZERO;

    /** Whether ACLs hide all services and checks from reads. */
    boolean filtering;

    /** Whether reads fail because their token no longer exists. */
    boolean denyingReads;

    boolean holding;
    int reads;
    int leaderReads;

    @Override
    @SuppressWarnings("unchecked") // the method determines the response type
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (!holding) {
            return (Reply<RpcResponse<R>>) (Reply<?>) respond(method, request);
        }
        PendingReply<RpcResponse<R>> pending = new PendingReply<>();
        held.add(() -> ((Reply<RpcResponse<R>>) (Reply<?>) respond(method, request)).whenDone(pending::complete));
        return pending;
    }

    /** Releases the held responses. */
    void release() {
        holding = false;
        List<Runnable> toRelease = new ArrayList<>(held);
        held.clear();
        toRelease.forEach(Runnable::run);
    }

    private Reply<? extends RpcResponse<?>> respond(Method<?, ?> method, Object request) {
        if (failure != null) {
            return Reply.failed(RpcException.received(failure));
        }
        if (denyingReads && request instanceof NodeSpecificRequest) {
            return Reply.failed(RpcException.received("ACL not found"));
        }
        boolean stale =
                request instanceof NodeSpecificRequest read && read.options().allowStale();
        QueryMeta meta = new QueryMetaBuilder()
                .lastContact(stale ? lag : Duration.ZERO)
                .resultsFilteredByAcls(filtering)
                .build();
        if (method.equals(CatalogMethods.NODE_SERVICE_LIST)) {
            reads++;
            leaderReads += stale ? 0 : 1;
            NodeServiceList list = new NodeServiceList(node, filtering ? List.of() : List.copyOf(services.values()));
            return of(new IndexedNodeServiceList(
                    list, removals.isEmpty() ? null : List.copyOf(removals), List.copyOf(orders), null, meta));
        }
        if (method.equals(HealthMethods.NODE_CHECKS)) {
            return of(new IndexedHealthChecks(filtering ? List.of() : List.copyOf(checks.values()), meta));
        }
        return switch (request) {
            case MaintenanceUpdate update -> onOrderUpdate.apply(update).then(FakeCatalog::of);
            case HealthUpdate _ -> Reply.failed(RpcException.received("rpc: can't find method " + method.name()));
            case RemovalDoneRequest done -> {
                removals.removeIf(each -> each.index() == done.index());
                yield of(Nothing.INSTANCE);
            }
            case RegisterRequest register -> {
                tokens.add(register.writeRequest().token());
                yield deletedTokens.contains(register.writeRequest().token())
                        ? Reply.failed(RpcException.received("ACL not found"))
                        : register(register);
            }
            case DeregisterRequest deregister -> {
                tokens.add(deregister.writeRequest().token());
                yield deregister(deregister);
            }
            default -> throw new IllegalArgumentException(method.name());
        };
    }

    private Reply<? extends RpcResponse<?>> register(RegisterRequest request) {
        String error = rejection.apply(request);
        if (!error.isEmpty()) {
            rejected++;
            return Reply.failed(RpcException.received(error));
        }
        if (!request.skipNodeUpdate()) {
            writes.add("node");
            node = new NodeBuilder()
                    .id(request.id())
                    .node(request.node())
                    .address(request.address())
                    .datacenter(request.datacenter())
                    .taggedAddresses(request.taggedAddresses())
                    .meta(request.nodeMeta())
                    .build();
        }
        NodeService service = request.service();
        if (service != null) {
            writes.add("+service " + service.id());
            services.put(service.id(), service);
        }
        List<HealthCheck> all = new ArrayList<>(request.checks() == null ? List.of() : request.checks());
        if (request.check() != null) {
            all.add(request.check());
        }
        for (HealthCheck check : all) {
            writes.add("+check " + check.checkId() + " " + check.output());
            checks.put(check.checkId(), check);
        }
        onRegistered.run();
        return of(Nothing.INSTANCE);
    }

    private Reply<? extends RpcResponse<?>> deregister(DeregisterRequest request) {
        if (!request.serviceId().isEmpty()) {
            writes.add("-service " + request.serviceId());
            services.remove(request.serviceId());
            checks.values().removeIf(check -> check.serviceId().equals(request.serviceId()));
        } else {
            writes.add("-check " + request.checkId());
            checks.remove(request.checkId());
        }
        return of(Nothing.INSTANCE);
    }

    private static <R> Reply<RpcResponse<R>> of(R value) {
        return Reply.of(new RpcResponse<>(value, Encodings.NONE));
    }
}
