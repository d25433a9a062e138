package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.autopilot.ServerStats;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Reports this server's Raft progress. Autopilot on the other servers polls it every 2 s. */
public record StatusRaftStats(Consensus consensus) implements ServiceMethod<Nothing, RaftStats> {

    @Override
    public Reply<RpcResponse<RaftStats>> call(Nothing request, Permissions permissions) {
        ServerStats stats = ServerStats.of(consensus);
        return Reply.of(Responses.unshared(stats.toWire()));
    }
}
