package dev.praetor.server.endpoint.removal;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.state.catalog.CatalogReads;

/**
 * Permanently removes a service instance or a node, or explains what must happen first. Responds after the catalog has
 * changed.
 */
public final class CatalogRemove implements ServiceMethod<RemoveRequest, RemoveReply> {

    private final RemovalTools tools;
    private final InstanceRemoval instances;

    public CatalogRemove(RemovalTools tools) {
        this.tools = tools;
        this.instances = new InstanceRemoval(tools);
    }

    @Override
    public Reply<RpcResponse<RemoveReply>> call(RemoveRequest request, Permissions rights) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        Member member = tools.member(request.node());
        String node = RemovalTools.spelled(tools.proposals().state(), request.node());
        if (request.serviceId().isEmpty()) {
            if (member != null) {
                // The gossip pool may spell the name differently, or know a node that the catalog does not.
                rights.require(Resource.NODE, Access.WRITE, node);
                new StoredPermissions(rights, tools.proposals().state())
                        .requireOnStored(Resource.NODE, Access.WRITE, member.name());
            }
            return node(node, RegistrationOwner.of(member), rights).map(Answers::own);
        }
        return instances
                .remove(node, request.serviceId(), request.force(), member, rights)
                .map(Answers::own);
    }

    private Reply<RemoveReply> node(String node, RegistrationOwner holder, Permissions rights) {
        rights.require(Resource.NODE, Access.WRITE, node);
        if (holder.isAlive()) {
            return Reply.of(RemoveReply.refused(RemovalMessages.aliveNode(node, holder)));
        }
        if (holder == RegistrationOwner.FAILED) {
            return tools.forceOut(node).map(applied -> RemoveReply.removed(RemoveReply.FORCE_LEAVE, ""));
        }
        if (CatalogReads.node(tools.proposals().state(), node) == null) {
            return Reply.of(RemoveReply.unknown(RemovalMessages.unknownNode(node)));
        }
        return tools.deregister(node, "").map(applied -> RemoveReply.removed(RemoveReply.CATALOG, ""));
    }
}
