package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Deregisters a service, a check or a whole node. Succeeds even if it does not exist. */
public record CatalogDeregister(Proposals proposals, Predicate<CheckKey> isLeadersMark)
        implements TicketedWrite<DeregisterRequest, Nothing> {

    @Override
    public Reply<RpcResponse<Nothing>> call(DeregisterRequest request, Permissions permissions) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        if (!request.peerName().isEmpty()) {
            // Nothing is imported from peers, so there is nothing to remove. Applying the command would remove local
            // rows.
            permissions.require(Resource.NODE, Access.WRITE, request.node());
            return Reply.of(Responses.unshared(Nothing.INSTANCE));
        }
        if (request.serviceId().isEmpty() && isLeadersMark.test(new CheckKey(request.node(), request.checkId()))) {
            // Every agent's anti-entropy removes the checks that it does not know.
            CatalogPermissions.require(permissions, request, proposals.state());
            return Reply.of(Responses.unshared(Nothing.INSTANCE));
        }
        DeregisterRequest command = new DeregisterRequest(
                request.datacenter(),
                request.node(),
                request.serviceId(),
                request.checkId(),
                request.peerName(),
                Responses.NO_TOKEN);
        return proposals
                .proposeToCatalog(
                        new Command(MessageType.DEREGISTER, command),
                        permissions,
                        state -> CatalogPermissions.require(permissions, request, state))
                .map(applied -> RpcResponse.written(Nothing.INSTANCE, applied.index()));
    }

    @Override
    public Nothing responseTo(@Nullable Object result, Permissions permissions) {
        return Nothing.INSTANCE;
    }
}
