package dev.praetor.server.members;

import dev.praetor.server.Pools;
import dev.praetor.server.leader.ServerRule;
import java.util.List;

/**
 * Accepts only Praetor servers as Raft peers, and none while a real Consul server is in the datacenter
 * (docs/decisions.md, "A Praetor agent says so in gossip").
 *
 * @param datacenter the local datacenter
 */
public record OwnServersOnly(Pools pools, String datacenter) implements ServerRule {

    @Override
    public String refusal(ServerMember server) {
        if (!PraetorMark.isOn(server.member())) {
            return "it is not a Praetor server";
        }
        List<ServerMember> foreign = ForeignServers.among(pools.members(), datacenter);
        return foreign.isEmpty()
                ? ""
                : "server " + foreign.getFirst().name() + " of this datacenter is not a Praetor server";
    }
}
