package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.route.Nothing;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.state.command.MessageType;

/** Deregisters a service, a check or a whole node. Succeeds even if it does not exist. */
public final class CatalogDeregister implements ServiceMethod<DeregisterRequest, Nothing> {

    private final Proposals proposals;

    public CatalogDeregister(Proposals proposals) {
        this.proposals = proposals;
    }

    @Override
    public Reply<RpcResponse<Nothing>> call(DeregisterRequest request, Permissions rights) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        if (!request.peerName().isEmpty()) {
            // Nothing is imported from peers, so there is nothing to remove. Applying the command would remove local
            // rows.
            rights.require(Resource.NODE, Access.WRITE, request.node());
            return Reply.of(Answers.own(Nothing.INSTANCE));
        }
        CatalogPermissions.require(rights, request, proposals.state());
        DeregisterRequest logged = new DeregisterRequest(
                request.datacenter(),
                request.node(),
                request.serviceId(),
                request.checkId(),
                request.peerName(),
                Answers.NO_TOKEN);
        return proposals.propose(MessageType.DEREGISTER, logged, "").map(applied -> Answers.own(Nothing.INSTANCE));
    }
}
