package dev.praetor.migration.standby;

import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.server.members.OldServers;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;

/** Accepts Praetor servers as Raft peers, although Consul's servers are in the datacenter. */
record BesideConsul() implements ServerRule {
    @Override
    public String rejectionReason(ServerMember server) {
        return ignores(server) ? "it is not a Praetor server" : OldServers.rejection(server);
    }

    @Override
    public boolean ignores(ServerMember server) {
        return !PraetorTag.isSet(server.member());
    }
}
