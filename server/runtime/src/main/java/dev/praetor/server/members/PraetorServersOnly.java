package dev.praetor.server.members;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import java.util.List;

/**
 * Accepts only Praetor servers as Raft peers, and none while a real Consul server is in the datacenter
 * (docs/internals/decisions.md#a-praetor-agent-says-so-in-gossip), unless the cluster is established.
 *
 * @param datacenter the local datacenter
 */
public record PraetorServersOnly(Pools pools, String datacenter) implements ServerRule {

    @Override
    public String rejectionReason(ServerMember server) {
        if (!PraetorTag.isSet(server.member())) {
            return "it is not a Praetor server";
        }
        List<Member> members = pools.members();
        List<ServerMember> foreign = ForeignServers.among(members, datacenter);
        return foreign.isEmpty() || ForeignServers.areIgnored(members, datacenter)
                ? OldServers.rejection(server)
                : "server " + foreign.getFirst().name() + " of this datacenter is not a Praetor server";
    }
}
