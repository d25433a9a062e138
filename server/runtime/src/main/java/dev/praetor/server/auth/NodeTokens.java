package dev.praetor.server.auth;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.Scope;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Creates and recognizes the ACL tokens of enrolled nodes. */
public final class NodeTokens {

    private NodeTokens() {}

    /** Returns a node identity token with a new secret. Its accessor ID is fixed, so a node never has two. */
    public static ACLToken create(EnrolledNode node, String datacenter, Instant now) {
        return ContentHash.with(new ACLTokenBuilder()
                .accessorId(node.id())
                .secretId(UUID.randomUUID().toString())
                .description("Agent token for node " + GoQuote.quote(node.name()))
                .nodeIdentities(List.of(new ACLNodeIdentity(node.name(), datacenter)))
                .local(true)
                .createTime(now)
                .build());
    }

    /**
     * Returns whether a restore has brought back the token of a node that was removed or replaced. Snapshots contain
     * tokens but not enrollments, so such a token is recognized by its accessor ID, which a clone does not share.
     */
    public static boolean isOrphaned(StateSnapshot state, ACLToken token) {
        List<ACLNodeIdentity> identities = token.nodeIdentities();
        if (!token.local() || identities == null || !isRestored(state, token) || JoinTables.authority(state) == null) {
            return false;
        }
        for (ACLNodeIdentity identity : identities) {
            EnrolledNode node = JoinTables.node(state, identity.nodeName());
            boolean current = node != null && node.id().equals(token.accessorId());
            if (!current && EnrolledNode.isIdOf(identity.nodeName(), token.accessorId())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the permissions for reading a node's services and checks. An enrolled agent sees all those of its own node.
     * Its token also serves DNS, and a rule that hides a service from DNS must not hide it from anti-entropy.
     */
    public static Permissions forReading(StateSnapshot state, NodeSpecificRequest request, Permissions caller) {
        EnrolledNode node = request.peerName().isEmpty() ? JoinTables.node(state, request.node()) : null;
        // A name that is not in the catalog could select another node by its ID.
        boolean own = node != null
                && node.id().equals(caller.accessorId())
                && CatalogReads.node(state, Scope.LOCAL, node.name()) != null
                && caller.allows(Resource.NODE, Access.WRITE, node.name());
        return own
                ? new Permissions(Authorizer.everything(), caller.accessorId(), caller.nonBlocking(), caller.token())
                : caller;
    }

    private static boolean isRestored(StateSnapshot state, ACLToken token) {
        return token.raftIndex().createIndex() < state.floor();
    }
}
