package dev.praetor.server.endpoint.agentless;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Names;
import org.jspecify.annotations.Nullable;

/** Deregisters a cluster-owned instance or check. Their definitions go with the catalog rows. */
record AgentlessDeregister(Proposals proposals) implements TicketedWrite<ClusterDeregistration, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(ClusterDeregistration request, Permissions permissions) {
        StateSnapshot state = proposals.state();
        String serviceId = request.serviceId();
        String checkId = request.checkId();
        // As on an agent, an exclusion is unknown here. Removing it would list an old primary again.
        HealthCheck check = Exclusions.isId(checkId) ? null : CatalogReads.check(state, Agentless.NODE, checkId);
        if (serviceId.isEmpty() ? check == null : CatalogReads.service(state, Agentless.NODE, serviceId) == null) {
            return Reply.of(Responses.unshared(false));
        }
        if (!serviceId.isEmpty()
                && !checkId.isEmpty()
                && (check == null || !Names.same(check.serviceId(), serviceId))) {
            OwnedPermissions.requireInstance(permissions, state, serviceId);
            return Reply.of(Responses.unshared(true));
        }
        DeregisterRequest removal = new DeregisterRequest(
                request.datacenter(),
                Agentless.NODE,
                checkId.isEmpty() ? serviceId : "",
                checkId,
                "",
                Responses.NO_TOKEN);
        return proposals
                .proposeToCatalog(new Command(MessageType.DEREGISTER, removal), permissions, latest -> {
                    OwnedPermissions.requireInstance(permissions, latest, serviceId);
                    OwnedPermissions.requireCheck(permissions, latest, checkId);
                })
                .map(applied -> RpcResponse.written(true, applied.index()));
    }

    @Override
    public Boolean responseTo(@Nullable Object result, Permissions permissions) {
        return true;
    }
}
