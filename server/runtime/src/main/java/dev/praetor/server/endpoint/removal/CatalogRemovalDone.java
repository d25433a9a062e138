package dev.praetor.server.endpoint.removal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.modules.MessageType;

/**
 * Deletes a removal mark after the agent has processed it. Does nothing if the mark is already gone or a later removal
 * has replaced it.
 */
public record CatalogRemovalDone(Proposals proposals, String datacenter)
        implements ServiceMethod<RemovalDoneRequest, Nothing> {

    @Override
    public Reply<RpcResponse<Nothing>> call(RemovalDoneRequest request, Permissions permissions) {
        permissions.require(Resource.NODE, Access.WRITE, RemovalTools.storedName(proposals.state(), request.node()));
        SystemMetadataRequest command = RemovalMarks.remove(
                proposals.state(), datacenter, request.node(), request.serviceId(), request.index());
        if (command == null) {
            return Reply.of(Responses.unshared(Nothing.INSTANCE));
        }
        return proposals
                .propose(MessageType.SYSTEM_METADATA, command, "")
                .map(applied -> Responses.unshared(Nothing.INSTANCE));
    }
}
