package dev.praetor.server.members;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.EstablishedTag;
import dev.praetor.gossip.cluster.PraetorTag;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the real Consul servers in this datacenter. Their Raft log is incompatible, so while one is present a Praetor
 * server does not bootstrap, add peers or advertise itself as a server
 * (docs/internals/decisions.md#a-praetor-agent-says-so-in-gossip). A failed foreign server still counts because it may
 * return; a server that left does not. An established cluster ignores them; see {@link Advertisement}. Pure.
 */
public final class ForeignServers {

    private ForeignServers() {}

    /** Returns the foreign servers among members of the LAN pool, the WAN pool or both. */
    public static List<ServerMember> among(List<Member> members, String datacenter) {
        List<ServerMember> foreign = new ArrayList<>();
        for (Member member : members) {
            ServerMember server = ServerMember.of(member);
            if (server != null
                    && server.datacenter().equals(datacenter)
                    && server.status() != MemberStatus.LEFT
                    && !PraetorTag.isSet(member)) {
                foreign.add(server);
            }
        }
        return foreign;
    }

    /** Returns whether a live server of the datacenter says that its cluster is established. */
    public static boolean areIgnored(List<Member> members, String datacenter) {
        return members.stream()
                .anyMatch(member -> EstablishedTag.isSet(member)
                        && member.status() == MemberStatus.ALIVE
                        && member.tag("dc").equals(datacenter));
    }
}
