package dev.praetor.server.endpoint.removal;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Submission;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Membership;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.events.EventBroadcast;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** The dependencies and shared steps of removals. Thread-safe. */
public record RemovalTools(
        Proposals proposals, Membership members, Pools pools, EventBroadcast events, Clock clock, String datacenter) {

    /** Returns the node name as the catalog spells it. Requests are case-insensitive, but ACL rules are not. */
    static String storedName(StateReader state, String node) {
        Node stored = CatalogReads.node(state, node);
        return stored == null ? node : stored.node();
    }

    /** Returns the node's member, or {@code null}. */
    @Nullable
    Member member(String node) {
        return RegistrationOwner.memberOf(members, node);
    }

    /** Deregisters a node and everything on it. */
    Reply<Submission.Applied> deregister(String node, Permissions caller) {
        return proposals.proposeToCatalog(
                deregistration(node, ""),
                caller,
                state -> caller.require(Resource.NODE, Access.WRITE, storedName(state, node)));
    }

    /** Returns the command that deregisters an instance, or the whole node if the ID is empty. */
    Command deregistration(String node, String serviceId) {
        return new Command(
                MessageType.DEREGISTER, new DeregisterRequest(datacenter, node, serviceId, "", "", Responses.NO_TOKEN));
    }

    /**
     * Removes a failed node from the pool and then from the catalog. In the opposite order, the leader could register
     * it again. A broadcast timeout is ignored, because gossip delivers the change later.
     */
    Reply<Submission.Applied> forceLeave(String node, Permissions caller) {
        Member member = member(node);
        if (member != null && NoGossipTag.isSet(member)) {
            return members.forceLeave(member.name(), false).then(_ -> deregister(node, caller));
        }
        PendingReply<Boolean> broadcast = new PendingReply<>();
        new ForceLeave(pools, datacenter).inBothPools(node, false).whenDone(outcome -> broadcast.succeed(true));
        return broadcast.then(done -> deregister(node, caller));
    }
}
