package dev.praetor.server.endpoint.agentless;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckRules;
import dev.praetor.check.CheckType;
import dev.praetor.check.StoredChecks;
import dev.praetor.consensus.Submission;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.agentless.CheckTracker;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.SharedNodeRules;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.endpoint.catalog.CatalogRegister;
import dev.praetor.server.endpoint.catalog.ServiceRules;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.catalog.AgentlessNode;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.lifecycle.AgentlessCommands;
import dev.praetor.state.table.Names;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a cluster-owned instance or check. The HTTP API has validated its definition, but other RPC clients may not
 * have.
 */
record AgentlessRegister(String datacenter, Proposals proposals, CheckTracker tracker, VirtualIpActivation virtualIps)
        implements TicketedWrite<ClusterRegistration, Boolean> {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.agentless");

    @Override
    public Reply<RpcResponse<Boolean>> call(ClusterRegistration request, Permissions permissions) {
        StateSnapshot state = proposals.state();
        NodeService service = request.service() == null ? null : prepare(request.service());
        ServiceInstance stored =
                CatalogReads.service(state, Agentless.NODE, service == null ? request.serviceId() : service.id());
        NodeService before = stored == null ? null : stored.service();
        NodeService owner = service == null ? before : service;
        if (owner == null) {
            return Reply.of(Responses.unshared(false));
        }
        String tooLarge = Agentless.sizeViolation(owner, request.checksOrEmpty().size());
        if (tooLarge != null) {
            throw new RpcException(tooLarge);
        }
        List<OwnedCheck> checks = request.checksOrEmpty().stream()
                .map(check -> prepare(check, owner.id(), state))
                .toList();
        ClusterRegistration command = new ClusterRegistration(
                datacenter, owner.id(), service, checks, request.replaceChecks(), Responses.NO_TOKEN);
        authorize(permissions, command, state);
        if (AgentlessNode.isTaken(state)) {
            throw new RpcException("An agent or a catalog registration uses the node name \"" + Agentless.NODE
                    + "\", which agentless.agent_api needs; rename it and remove that node");
        }
        return virtualIps
                .after(propose(command, permissions, state), VirtualIpActivation.usesMesh(service))
                .map(applied -> {
                    if (before != null && !before.address().equals(owner.address())) {
                        LOG.atWarn()
                                .addKeyValue("service", owner.id())
                                .addKeyValue("old_address", before.address())
                                .addKeyValue("address", owner.address())
                                .log("replaced an instance that had another address; service IDs must be unique in"
                                        + " the cluster");
                    }
                    return RpcResponse.written(true, applied.index());
                });
    }

    @Override
    public Boolean responseTo(@Nullable Object result, Permissions permissions) {
        return true;
    }

    /** The reply cannot be canceled, because the checks count toward the limit until the outcome is known. */
    private Reply<Submission.Applied> propose(
            ClusterRegistration command, Permissions permissions, StateSnapshot state) {
        List<String> ids = command.checksOrEmpty().stream()
                .filter(owned -> !owned.definition().isEmpty())
                .map(owned -> Names.lower(owned.check().checkId()))
                .toList();
        Runnable release = tracker.admit(
                ids, command.replaceChecks() ? countOthers(command.serviceId(), Set.copyOf(ids), state) : 0);
        PendingReply<Submission.Applied> reply = new PendingReply<>();
        Reply.defer(() -> proposals.proposeToCatalog(
                        new Command(AgentlessCommands.REGISTER, command),
                        permissions,
                        latest -> authorize(permissions, command, latest)))
                .whenDone(outcome -> {
                    release.run();
                    reply.complete(outcome);
                });
        return reply;
    }

    private static int countOthers(String serviceId, Set<String> ids, StateSnapshot state) {
        return (int) CatalogReads.checks(state, Agentless.NODE, serviceId).stream()
                .filter(check -> !ids.contains(Names.lower(check.checkId()))
                        && CheckDefinitions.get(state, check.checkId()) != null)
                .count();
    }

    /**
     * Requires write permission on the service, and on the instance and checks that it replaces. Rejects a check whose
     * ID belongs to another instance.
     */
    private static void authorize(Permissions permissions, ClusterRegistration command, StateSnapshot state) {
        StoredPermissions stored = new StoredPermissions(permissions, state);
        if (command.service() != null) {
            stored.requireServiceNames(command.service());
            stored.requireProxyCode(command.service(), null);
        }
        OwnedPermissions.requireInstance(permissions, state, command.serviceId());
        for (OwnedCheck owned : command.checksOrEmpty()) {
            // In stored data, another instance may have the maintenance check's ID. That must not block
            // maintenance.
            if (!owned.definition().isEmpty()) {
                OwnedPermissions.requireCheck(permissions, state, owned.check().checkId());
                SharedNodeRules.requireOwnCheckId(state, owned.check().checkId(), command.serviceId());
            }
        }
    }

    private static NodeService prepare(NodeService service) {
        CatalogRegister.requireLocal(service.peerName());
        if (!service.kind().isEmpty()) {
            throw new RpcException(Agentless.kindError(service.kind()));
        }
        return ServiceRules.prepare(service);
    }

    private static OwnedCheck prepare(OwnedCheck owned, String serviceId, StateSnapshot state) {
        HealthCheck check = owned.check();
        String id = check.checkId();
        HealthCheckBuilder row = new HealthCheckBuilder()
                .node(Agentless.NODE)
                .checkId(id)
                .name(check.name())
                .notes(check.notes())
                .serviceId(serviceId);
        if (owned.definition().isEmpty() && Names.same(id, HealthCheck.SERVICE_MAINTENANCE + serviceId)) {
            HealthCheck existing = CatalogReads.check(state, Agentless.NODE, id);
            if (existing != null && Names.same(existing.serviceId(), serviceId)) {
                // Enabling it again keeps the original reason.
                row.notes(existing.notes());
            }
            return new OwnedCheck(
                    row.status(HealthCheck.CRITICAL)
                            .type(CheckKind.MAINTENANCE.apiName())
                            .build(),
                    "");
        }
        CheckType type = StoredChecks.decode(requireSmall(owned).definition());
        if (type == null || id.isEmpty() || Agentless.isReservedCheck(id) || !CheckRules.isStatus(check.status())) {
            throw new RpcException(
                    "Invalid check " + GoQuote.quote(id) + ": its ID, status or definition is not allowed");
        }
        row.status(check.status())
                .type(CheckKind.reported(type.probe()).apiName())
                .interval(check.interval())
                .timeout(check.timeout());
        // Escaping can make the definition longer.
        return requireSmall(new OwnedCheck(row.build(), StoredChecks.encode(type)));
    }

    private static OwnedCheck requireSmall(OwnedCheck check) {
        String tooLarge = Agentless.sizeViolation(check);
        if (tooLarge != null) {
            throw new RpcException(tooLarge);
        }
        return check;
    }
}
