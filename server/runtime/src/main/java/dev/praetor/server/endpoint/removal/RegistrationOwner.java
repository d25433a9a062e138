package dev.praetor.server.endpoint.removal;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Membership;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.state.table.Names;
import org.jspecify.annotations.Nullable;

/** The owner of a node's registrations according to gossip, which determines how to change them permanently. */
public enum RegistrationOwner {
    /** No agent: they were registered externally, or the agent has left. */
    NOBODY,
    /** A failed agent. */
    FAILED,
    /** A live Praetor agent, which fetches pending removals from the servers. */
    PRAETOR,
    /** Any other live agent, such as Consul. It re-registers anything that is missing from the catalog. */
    OTHER;

    /**
     * Returns the owner of the registrations on a node.
     *
     * @param member the node's LAN pool member; {@code null} if there is none
     */
    public static RegistrationOwner of(@Nullable Member member) {
        if (member == null) {
            return NOBODY;
        }
        if (member.status() == MemberStatus.FAILED) {
            return FAILED;
        }
        if (member.status() != MemberStatus.ALIVE) {
            return NOBODY;
        }
        return PraetorTag.isSet(member) ? PRAETOR : OTHER;
    }

    /** Returns a node's member, or {@code null}. */
    public static @Nullable Member memberOf(Membership members, String node) {
        for (Member member : members.membersNamed(node)) {
            if (Names.same(member.name(), node)) {
                return member;
            }
        }
        return null;
    }

    /** Whether an instance stands for a server. The leader registers it, not the server's agent. */
    public static boolean isServersService(@Nullable Member member, String serviceId) {
        return serviceId.equals("consul")
                && member != null
                && member.tag("role").equals(Pools.SERVER_ROLE);
    }

    boolean isAlive() {
        return this == PRAETOR || this == OTHER;
    }
}
