package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.explain.ExplainHealthRequest;
import dev.praetor.model.explain.ExplainedCheck;
import dev.praetor.model.explain.HealthExplanation;
import dev.praetor.model.explain.IndexedHealthExplanation;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.health.Protection;
import dev.praetor.server.history.CheckHistory;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.config.FindPolicies;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Explains why a service or node is unhealthy: which checks fail, since when, and how to fix them. */
public record ExplainHealth(
        String datacenter,
        Watches watches,
        CheckHistory history,
        Function<HealthCheck, String> probingServer,
        Supplier<List<String>> missingServers)
        implements ServiceMethod<ExplainHealthRequest, IndexedHealthExplanation> {

    @Override
    public Reply<RpcResponse<IndexedHealthExplanation>> call(ExplainHealthRequest request, Permissions permissions) {
        return watches.once(state -> explain(request, permissions, state), request.options());
    }

    /** The requested checks that the caller can read. */
    private record Checks(Collection<HealthCheck> visible, boolean hidden, boolean isProtected) {}

    private RpcResponse<IndexedHealthExplanation> explain(
            ExplainHealthRequest request, Permissions permissions, StateSnapshot state) {
        Checks checks = request.service().isEmpty()
                ? nodeChecks(request, permissions, state)
                : serviceChecks(request, permissions, state);
        List<ExplainedCheck> explained = checks.visible().stream()
                .filter(check -> !check.isPassing())
                .map(check -> explainCheck(check, state))
                .toList();
        List<String> missing = request.service().equalsIgnoreCase("consul") ? missingServers.get() : List.of();
        List<String> visible = missing.stream()
                .filter(node -> permissions.allows(Resource.SERVICE, Access.READ, "consul")
                        && permissions.allows(Resource.NODE, Access.READ, node))
                .toList();
        boolean hidden = checks.hidden() || visible.size() < missing.size();
        return Responses.unshared(new IndexedHealthExplanation(
                new HealthExplanation(explained, checks.isProtected(), visible),
                watches.metaSource().meta(state.index()).filteredByAcls(hidden && permissions.hasToken())));
    }

    private static Checks nodeChecks(ExplainHealthRequest request, Permissions permissions, StateSnapshot state) {
        List<HealthCheck> checks = CatalogReads.checks(state, request.node());
        if (!request.serviceId().isEmpty()) {
            checks = new ArrayList<>(CatalogReads.checks(state, request.node(), ""));
            checks.addAll(CatalogReads.checks(state, request.node(), request.serviceId()));
        }
        List<HealthCheck> visible = AclFilters.CHECKS.visible().apply(permissions.authorizer(), checks);
        return new Checks(visible, visible.size() < checks.size(), false);
    }

    /** Instances on the same node share its checks, so duplicates are removed. */
    private static Checks serviceChecks(ExplainHealthRequest request, Permissions permissions, StateSnapshot state) {
        List<CheckServiceNode> instances =
                new ListCheckServiceNodes(request.service(), false).run(state).value();
        List<CheckServiceNode> visible =
                AclFilters.HEALTHY_INSTANCES.visible().apply(permissions.authorizer(), instances);
        Set<HealthCheck> checks = new LinkedHashSet<>();
        for (CheckServiceNode instance : visible) {
            checks.addAll(instance.checks() == null ? List.of() : instance.checks());
        }
        return new Checks(
                checks,
                visible.size() < instances.size(),
                Protection.applies(visible, FindPolicies.threshold(state, request.service())));
    }

    private ExplainedCheck explainCheck(HealthCheck check, StateSnapshot state) {
        CheckHistory.Since since = history.since(check, state);
        String time = Instant.ofEpochMilli(since.millis())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        String server = probingServer.apply(check);
        return new ExplainedCheck(
                check.node(),
                check.serviceName(),
                check.serviceId(),
                check.checkId(),
                check.name(),
                check.type(),
                check.status(),
                check.notes(),
                check.output(),
                since.exact() ? time : "",
                since.exact() ? "" : time,
                !server.isEmpty() ? CheckRemedies.probedBy(datacenter, server, check) : remedy(check, state),
                ServicePolicy.isHeld(check),
                server);
    }

    private String remedy(HealthCheck check, StateSnapshot state) {
        if (check.checkId().equals(HealthCheck.SERF_HEALTH) && HeartbeatStateModule.contains(state, check.node())) {
            return CheckRemedies.ofHeartbeats(check.node());
        }
        HealthCheck serfCheck = CatalogReads.check(state, check.node(), HealthCheck.SERF_HEALTH);
        return CheckRemedies.of(datacenter, check, serfCheck == null || serfCheck.isPassing());
    }
}
