package dev.praetor.server.endpoint.removal;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import org.jspecify.annotations.Nullable;

/** The owner of a node's registrations according to gossip, which determines how to remove them permanently. */
enum RegistrationOwner {
    /** No agent: they were registered externally, or the agent has left. */
    NOBODY,
    /** A failed agent. */
    FAILED,
    /** A live Praetor agent, which fetches pending removals from the servers. */
    PRAETOR,
    /** Any other live agent, such as Consul. It re-registers anything that is missing from the catalog. */
    OTHER;

    /**
     * @param member the node's LAN pool member; {@code null} if there is none
     */
    static RegistrationOwner of(@Nullable Member member) {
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

    boolean isAlive() {
        return this == PRAETOR || this == OTHER;
    }
}
