package dev.praetor.server.endpoint.removal;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Permanently removes a service instance (docs/internals/decisions.md#removal-markers-reach-a-live-agent). The
 * removal mark is written before the catalog entry is deleted, so an agent that syncs in between finds the mark instead
 * of re-registering the service.
 */
final class InstanceRemoval {

    private final RemovalTools tools;

    InstanceRemoval(RemovalTools tools) {
        this.tools = tools;
    }

    /**
     * Removes the instance, or explains what must happen first.
     *
     * @param force whether to delete the catalog entry even if the agent cannot be notified and will register it again
     * @param member the node's LAN pool member; {@code null} if there is none
     */
    Reply<RemoveReply> remove(
            String node, String requestedId, boolean force, @Nullable Member member, Permissions permissions) {
        StateSnapshot state = tools.proposals().state();
        ServiceInstance instance = CatalogReads.service(state, node, requestedId);
        if (instance == null) {
            return Reply.of(RemoveReply.unknown(RemovalMessages.unknownService(node, requestedId)));
        }
        permissions.require(Resource.SERVICE, Access.WRITE, instance.service().service());
        String id = instance.service().id();
        RegistrationOwner owner = RegistrationOwner.of(member);
        if (owner.isAlive() && RegistrationOwner.isServersService(member, id)) {
            return Reply.of(RemoveReply.refused(RemovalMessages.runningServer(node)));
        }
        if (owner == RegistrationOwner.OTHER && !force) {
            return Reply.of(RemoveReply.refused(RemovalMessages.needsForce(node, id)));
        }
        Command deregistration = tools.deregistration(node, id);
        return tools.proposals()
                .holding(Precondition.onCatalog(deregistration), deregistration.request(), held -> {
                    new StoredPermissions(permissions, held.state()).requireInstance(node, id);
                    Reply<?> marked = mayFetchRemovals(member, node, state) ? mark(held, node, id) : Reply.done();
                    return marked.then(_ -> held.by(permissions).propose(deregistration, ""));
                })
                .then(applied -> finish(node, id, owner, permissions));
    }

    /**
     * Whether the node may have an agent that fetches removals. An agent that this server has not seen yet is detected
     * by its Serf health check.
     */
    private static boolean mayFetchRemovals(@Nullable Member member, String node, StateSnapshot state) {
        return member == null
                ? CatalogReads.check(state, node, HealthCheck.SERF_HEALTH) != null
                : PraetorTag.isSet(member);
    }

    private Reply<?> mark(Proposals proposals, String node, String serviceId) {
        Instant now = Instant.ofEpochMilli(tools.clock().wallMillis());
        return proposals.propose(
                MessageType.SYSTEM_METADATA, RemovalMarks.write(tools.datacenter(), node, serviceId, now), "");
    }

    private Reply<RemoveReply> finish(String node, String id, RegistrationOwner owner, Permissions permissions) {
        return switch (owner) {
            case NOBODY -> Reply.of(RemoveReply.removed(RemoveReply.CATALOG, ""));
            case OTHER -> Reply.of(RemoveReply.removed(RemoveReply.CATALOG, RemovalMessages.willReappear(node, id)));
            case PRAETOR -> {
                // Best effort: the agent also finds the mark in its next full sync.
                tools.events()
                        .send(EventNames.REMOVAL, node.getBytes(StandardCharsets.UTF_8))
                        .whenDone(outcome -> {});
                yield Reply.of(RemoveReply.removed(RemoveReply.AGENT, RemovalMessages.CONFIG_FILE_NOTE));
            }
            case FAILED -> finishFailed(node, permissions);
        };
    }

    /** Also removes a failed node that has no services left, if the caller has permission. */
    private Reply<RemoveReply> finishFailed(String node, Permissions permissions) {
        boolean empty = CatalogReads.services(tools.proposals().state(), node).isEmpty();
        if (!empty || !permissions.allows(Resource.NODE, Access.WRITE, node)) {
            return Reply.of(RemoveReply.removed(RemoveReply.CATALOG, RemovalMessages.nodeStillListed(node)));
        }
        return tools.forceLeave(node, permissions)
                .map(applied -> RemoveReply.removed(RemoveReply.FORCE_LEAVE, RemovalMessages.nodeAlsoRemoved(node)));
    }
}
