package dev.praetor.server.endpoint.status;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** The status of the Raft cluster. */
public final class StatusModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Consensus consensus = context.consensus();
        registry.method(StatusMethods.PING, new StatusPing());
        registry.method(StatusMethods.LEADER, new StatusLeader(consensus));
        registry.method(StatusMethods.PEERS, new StatusPeers(consensus));
        registry.method(StatusMethods.RAFT_STATS, new StatusRaftStats(consensus));
    }
}
