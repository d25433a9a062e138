package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.catalog.Endpoints;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthUpdate;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.maintenance.MaintenanceUpdate;
import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The RPCs that anti-entropy makes. Thread-safe. */
final class CatalogCalls {

    private static final Duration MAX_STALE = Duration.ofSeconds(2);

    /**
     * A removal's age is measured at some point between request and response. Slower calls are repeated, or a service
     * registered just before its removal could appear newer than it.
     */
    private static final Duration MAX_REMOVAL_READ_TIME = Duration.ofMillis(20);

    private static final int MAX_ATTEMPTS = 10;

    private volatile NodeIdentity node;
    private final Router router;
    private final AgentTokens tokens;
    private final Clock clock;

    /**
     * The result of reading the catalog.
     *
     * @param removals the services that this agent must deregister
     * @param orders the maintenance orders that wait for this agent
     */
    record ReadResult(RemoteView view, List<RemovedServices.Removed> removals, List<MaintenanceOrder> orders) {}

    /**
     * @param tokens used for definitions that have no token
     */
    CatalogCalls(NodeIdentity node, Router router, AgentTokens tokens, Clock clock) {
        this.node = node;
        this.router = router;
        this.tokens = tokens;
        this.clock = clock;
    }

    /**
     * Reads this node's catalog entries.
     *
     * @param fromLeader whether to read from the leader; otherwise the result may be up to 2 s stale
     */
    Reply<ReadResult> read(boolean fromLeader) {
        return read(fromLeader, MAX_ATTEMPTS);
    }

    private Reply<ReadResult> read(boolean fromLeader, int tries) {
        long started = clock.nanoTime();
        NodeSpecificRequest request = new NodeSpecificRequest(
                node.datacenter(),
                node.name(),
                "",
                false,
                new QueryOptionsBuilder()
                        .token(tokens.ofAgent())
                        .allowStale(!fromLeader)
                        .maxStaleDuration(fromLeader ? Duration.ZERO : MAX_STALE)
                        .build());
        return router.call(CatalogMethods.NODE_SERVICE_LIST, request, Caller.SELF)
                .then(services -> {
                    List<PendingRemoval> pending = services.value().removals();
                    if (pending != null && tries > 1 && clock.nanoTime() - started > MAX_REMOVAL_READ_TIME.toNanos()) {
                        return read(fromLeader, tries - 1);
                    }
                    return router.call(HealthMethods.NODE_CHECKS, request, Caller.SELF)
                            .then(checks -> !fromLeader
                                            && (isTooOld(services.value().meta())
                                                    || isTooOld(checks.value().meta()))
                                    ? read(true, tries)
                                    : Reply.of(new ReadResult(
                                            view(
                                                    services.value(),
                                                    checks.value().healthChecks()),
                                            removals(pending, started),
                                            Lists.orEmpty(services.value().maintenance()))));
                });
    }

    /** Servers ignore the bound in the request, so the caller must check it. */
    private static boolean isTooOld(QueryMeta meta) {
        return meta.lastContact().compareTo(MAX_STALE) > 0;
    }

    /** The ages were measured after the call began. */
    private static List<RemovedServices.Removed> removals(@Nullable List<PendingRemoval> pending, long started) {
        return pending == null
                ? List.of()
                : pending.stream()
                        .map(each -> new RemovedServices.Removed(
                                each.serviceId(),
                                each.index(),
                                started - each.age().toNanos()))
                        .toList();
    }

    /** Acknowledges a removal to the servers. */
    Reply<Nothing> removalDone(RemovedServices.Removed removed) {
        RemovalDoneRequest request = new RemovalDoneRequest(
                node.datacenter(),
                node.name(),
                removed.serviceId(),
                removed.index(),
                new WriteRequest(tokens.ofAgent()));
        return router.call(CatalogMethods.REMOVAL_DONE, request, Caller.SELF).map(response -> response.value());
    }

    /** Reports a step of a maintenance order, and returns whether the leader allowed it. */
    Reply<Boolean> updateOrder(MaintenanceOrder order, String step) {
        MaintenanceUpdate update = new MaintenanceUpdate(
                node.datacenter(), node.name(), order.id(), step, new WriteRequest(tokens.ofAgent()));
        return router.call(CatalogMethods.MAINTENANCE_UPDATE, update, Caller.SELF)
                .map(response -> response.value());
    }

    private RemoteView view(IndexedNodeServiceList read, @Nullable List<HealthCheck> checks) {
        NodeServiceList services = read.nodeServices();
        if (services == null) {
            return new RemoteView(false, null, checks);
        }
        Node stored = services.node();
        return new RemoteView(
                stored != null && CatalogComparison.node(node, stored),
                stored != null
                        && Names.same(stored.node(), node.name())
                        && (stored.id().isEmpty() || stored.id().equals(node.id())),
                read.meta().resultsFilteredByAcls() && read.hidden() == null,
                services.servicesOf(node.name()),
                checks,
                Lists.orEmpty(read.hidden()));
    }

    Reply<Nothing> registerNode() {
        return register(tokens.ofAgent(), "", baseRequest().skipNodeUpdate(false));
    }

    /** @param client the address of the API caller in whose name to write, or an empty string */
    Reply<Nothing> register(SyncStep.PushService push, String token, String client) {
        List<HealthCheck> checks = push.checks().stream().map(LocalCheck::check).toList();
        return register(
                token, client, baseRequest().service(push.service().service()).checks(checks));
    }

    Reply<Nothing> register(HealthCheck check, String token, String client) {
        return register(token, client, baseRequest().check(check));
    }

    /** Returns whether the catalog needs a stand-in check to show the report. */
    Reply<Boolean> report(SyncStep.ReportHealth report, String token) {
        LocalService service = report.service();
        HealthUpdate update = new HealthUpdate(
                node.datacenter(),
                node.name(),
                node.id(),
                service == null ? null : Endpoints.of(service.service()),
                report.checks().stream().map(LocalCheck::check).toList(),
                new WriteRequest(token));
        return router.call(CatalogMethods.HEALTH_UPDATE, update, caller("")).map(response -> response.value());
    }

    private Caller caller(String clientAddress) {
        return new Caller("", new WriteOrigin(clientAddress, node.name()));
    }

    /** Updates the node identity, whose metadata is reloadable. */
    void node(NodeIdentity changed) {
        node = changed;
    }

    private RegisterRequestBuilder baseRequest() {
        return new RegisterRequestBuilder()
                .datacenter(node.datacenter())
                .id(node.id())
                .node(node.name())
                .address(node.address())
                .taggedAddresses(node.taggedAddresses())
                .nodeMeta(node.meta())
                .locality(node.locality())
                .skipNodeUpdate(true);
    }

    private Reply<Nothing> register(String token, String client, RegisterRequestBuilder request) {
        return router.call(
                        CatalogMethods.REGISTER,
                        request.writeRequest(new WriteRequest(token)).build(),
                        caller(client))
                .map(response -> response.value());
    }

    Reply<Nothing> deregister(String serviceId, String checkId, String token, String client) {
        DeregisterRequest request =
                new DeregisterRequest(node.datacenter(), node.name(), serviceId, checkId, "", new WriteRequest(token));
        return router.call(CatalogMethods.DEREGISTER, request, caller(client)).map(response -> response.value());
    }
}
