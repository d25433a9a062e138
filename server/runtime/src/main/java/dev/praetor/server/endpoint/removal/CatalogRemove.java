package dev.praetor.server.endpoint.removal;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.join.QuorumGuard;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;

/**
 * Permanently removes a service instance or a node, or explains what must happen first. Responds after the catalog has
 * changed.
 */
public final class CatalogRemove implements ServiceMethod<RemoveRequest, RemoveReply> {

    private final RemovalTools tools;
    private final InstanceRemoval instances;
    private final QuorumGuard quorum;

    public CatalogRemove(RemovalTools tools, QuorumGuard quorum) {
        this.quorum = quorum;
        this.tools = tools;
        this.instances = new InstanceRemoval(tools);
    }

    @Override
    public Reply<RpcResponse<RemoveReply>> call(RemoveRequest request, Permissions permissions) {
        if (request.node().isEmpty()) {
            return Reply.failed(new RpcException("Must provide node"));
        }
        Member member = tools.member(request.node());
        String node = RemovalTools.storedName(tools.proposals().state(), request.node());
        if (request.serviceId().isEmpty()) {
            if (member != null) {
                // The gossip pool may spell the name differently, or know a node that the catalog does not.
                permissions.require(Resource.NODE, Access.WRITE, node);
                new StoredPermissions(permissions, tools.proposals().state())
                        .requireOnStored(Resource.NODE, Access.WRITE, member.name());
            }
            return removeNode(node, RegistrationOwner.of(member), permissions).map(Responses::unshared);
        }
        return instances
                .remove(node, request.serviceId(), request.force(), member, permissions)
                .map(Responses::unshared);
    }

    private Reply<RemoveReply> removeNode(String node, RegistrationOwner owner, Permissions permissions) {
        permissions.require(Resource.NODE, Access.WRITE, node);
        if (owner.isAlive()) {
            return Reply.of(RemoveReply.refused(RemovalMessages.aliveNode(node, owner)));
        }
        EnrolledNode enrolled = JoinTables.node(tools.proposals().state(), node);
        if (enrolled == null) {
            return removeFromCatalog(node, owner, permissions);
        }
        permissions.require(Resource.NODE, Access.WRITE, enrolled.name());
        String objection = quorum.objection(node);
        if (objection != null) {
            return Reply.of(RemoveReply.refused("Cannot remove the node: " + objection));
        }
        // A node that has left is no longer in the catalog, but can still renew its certificate.
        return tools.proposals()
                .propose(JoinStateModule.ENROLLMENT, EnrollmentCommand.remove(enrolled), "")
                .then(_ -> removeFromCatalog(node, owner, permissions))
                .map(reply -> reply.unknown() ? RemoveReply.removed(RemoveReply.CATALOG, "") : reply);
    }

    private Reply<RemoveReply> removeFromCatalog(String node, RegistrationOwner owner, Permissions permissions) {
        if (owner == RegistrationOwner.FAILED) {
            return tools.forceLeave(node, permissions).map(applied -> RemoveReply.removed(RemoveReply.FORCE_LEAVE, ""));
        }
        if (CatalogReads.node(tools.proposals().state(), node) == null) {
            return Reply.of(RemoveReply.unknown(RemovalMessages.unknownNode(node)));
        }
        return tools.deregister(node, permissions).map(applied -> RemoveReply.removed(RemoveReply.CATALOG, ""));
    }
}
