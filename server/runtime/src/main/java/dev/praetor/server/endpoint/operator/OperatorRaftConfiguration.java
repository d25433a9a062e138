package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.operator.RaftConfigurationResponse;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Lists the Raft peers. They report the same protocol version as Consul 1.21 servers.
 *
 * @param autopilot supplies the other servers' last log indexes
 * @param nodeNames maps a node ID to its name, or to {@code (unknown)}
 */
public record OperatorRaftConfiguration(Consensus consensus, Autopilot autopilot, UnaryOperator<String> nodeNames)
        implements ServiceMethod<DCSpecificRequest, RaftConfigurationResponse> {

    private static final String PROTOCOL_VERSION = "3";

    @Override
    public Reply<RpcResponse<RaftConfigurationResponse>> call(DCSpecificRequest request, Permissions permissions) {
        String leader = consensus.leadership().leaderId();
        long lastIndex = consensus.stats().lastLogIndex();
        AutopilotOverview overview = autopilot.overview();
        List<RaftServer> servers = consensus.members().stream()
                .map(member -> server(member, member.id().equals(leader), lastIndex(member, overview, lastIndex)))
                .toList();
        return Reply.of(Responses.unshared(new RaftConfigurationResponse(servers, 0)));
    }

    /** Returns the index that the server last reported, or the local index if it has not reported one. */
    private long lastIndex(Member member, AutopilotOverview overview, long localIndex) {
        AutopilotOverview.Server known = overview.servers().get(member.id());
        // A server that has just started can report the index 0, but its log has a term.
        if (known == null || known.stats().lastTerm() == 0 || autopilot.isSelf(member.id())) {
            return localIndex;
        }
        return known.stats().lastIndex();
    }

    private RaftServer server(Member member, boolean isLeader, long lastIndex) {
        return new RaftServer(
                member.id(),
                nodeNames.apply(member.id()),
                member.address(),
                isLeader,
                PROTOCOL_VERSION,
                member.voter(),
                lastIndex);
    }
}
