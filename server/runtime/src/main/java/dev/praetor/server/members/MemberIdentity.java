package dev.praetor.server.members;

import dev.praetor.base.go.GoQuote;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Membership;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** Compares the identity that an agent claims with the state. Only the leader's state is recent enough. */
public final class MemberIdentity {

    private MemberIdentity() {}

    /**
     * Returns why a name cannot use a node ID, or null if it can. Registering a known ID under a new name renames the
     * node, which deletes its services. That is wrong while the old name's agent is alive, as after a machine is cloned.
     */
    public static @Nullable String idConflict(StateReader state, Membership members, String name, String id) {
        Node holder = id.isEmpty() ? null : CatalogReads.nodeById(state, id);
        if (holder == null || Names.same(holder.node(), name)) {
            return null;
        }
        boolean alive = members.membersNamed(holder.node()).stream()
                .anyMatch(member -> member.status() == MemberStatus.ALIVE
                        && Names.same(member.name(), holder.node())
                        && member.tag("id").equalsIgnoreCase(id));
        return alive
                ? "Node " + GoQuote.quote(name) + " cannot use the node ID " + GoQuote.quote(id)
                        + ", which belongs to the live agent " + GoQuote.quote(holder.node())
                        + "; if the machine was cloned, stop the copy and delete the node-id file in its data directory"
                : null;
    }

    /** Returns whether the cluster is from {@code init}, and has not enrolled a name. */
    public static boolean lacksEnrollment(StateReader state, String name) {
        return JoinTables.authority(state) != null && JoinTables.node(state, name) == null;
    }

    /** Returns whether a member says that it has an enrollment which was removed or replaced. */
    public static boolean isRevoked(StateReader state, Member member) {
        EnrolledNode enrolled = JoinTables.node(state, member.name());
        return JoinTables.authority(state) != null
                && EnrollmentTag.namesAnother(member, enrolled == null ? "" : enrolled.id());
    }
}
