package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthUpdate;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Stores the health that an agent reports after the servers have rejected a definition. It takes {@code node:write},
 * which could remove the instance anyway, or {@code service:write} on the instance. The design note is in the agent's
 * {@code sync} package.
 */
record CatalogHealthUpdate(Proposals proposals) implements ServiceMethod<HealthUpdate, Boolean> {

    private static final Set<String> STATUSES = Set.of(HealthCheck.PASSING, HealthCheck.WARNING, HealthCheck.CRITICAL);

    @Override
    public Reply<RpcResponse<Boolean>> call(HealthUpdate report, Permissions permissions) {
        // A report that is denied or changes nothing must not delay other writes.
        ReportedHealth expected = plan(report, permissions, proposals.state());
        if (expected.rows().isEmpty()) {
            return Reply.of(Responses.unshared(expected.needsStandIn()));
        }
        List<HealthCheck> possible = new ArrayList<>(Lists.orEmpty(report.checks()));
        possible.add(StandIn.of(report.node(), report.serviceId(), "", ""));
        Command largest = command(report, possible);
        proposals.requireWithinLimits(largest);
        return proposals.by(permissions).holding(Precondition.onCatalog(largest), report, held -> {
            ReportedHealth health = plan(report, permissions, held.state());
            return held.propose(command(report, health.rows()), "")
                    .map(applied -> RpcResponse.written(health.needsStandIn(), applied.index()));
        });
    }

    private static ReportedHealth plan(HealthUpdate report, Permissions permissions, StateReader state) {
        StoredPermissions stored = new StoredPermissions(permissions, state);
        boolean ownsNode = stored.allowsNodeWrite(report.node());
        ServiceInstance instance = CatalogReads.service(state, report.node(), report.serviceId());
        if (instance == null) {
            stored.requireOnNode(Resource.NODE, Access.WRITE, report.node());
        } else if (!ownsNode) {
            stored.requireInstance(report.node(), report.serviceId());
        }
        requireValid(report, instance != null && instance.service().id().equals(report.serviceId()), state);
        ReportedHealth health = ReportedHealth.of(report, instance == null ? null : instance.service(), state);
        if (!ownsNode) {
            health.rows().forEach(row -> stored.requireCheck(report.node(), row.checkId()));
        }
        return health;
    }

    private static void requireValid(HealthUpdate report, boolean hasInstance, StateReader state) {
        // Nodes without an ID have no agent, and their checks belong to whoever registered them.
        Node node = CatalogReads.node(state, report.node());
        if (node == null || node.id().isEmpty() || !node.id().equals(report.id())) {
            throw new RpcException("Unknown node '" + report.node() + "' with ID '" + report.id() + "'");
        }
        if (report.service() != null && !hasInstance) {
            throw new RpcException("Unknown service ID '" + report.serviceId() + "'");
        }
        for (HealthCheck check : Lists.orEmpty(report.checks())) {
            if (!STATUSES.contains(check.status())) {
                throw new RpcException("Invalid status '" + check.status() + "' for check ID '" + check.checkId()
                        + "': use passing, warning or critical");
            }
        }
    }

    private static Command command(HealthUpdate report, List<HealthCheck> rows) {
        RegisterRequest request = new RegisterRequestBuilder()
                .datacenter(report.datacenter())
                .node(report.node())
                .skipNodeUpdate(true)
                .checks(rows)
                .build();
        return new Command(MessageType.REGISTER, request);
    }
}
