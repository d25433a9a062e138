package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.operator.LeaderTransferRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership to the given voter, or to the best candidate (http-api.md row 112).
 *
 * @param self this server's node ID
 */
public record OperatorTransferLeader(Consensus consensus, String self)
        implements ServiceMethod<LeaderTransferRequest, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(LeaderTransferRequest request, Permissions permissions) {
        String id = request.id();
        String rejection = id.isEmpty() ? errorWithoutTarget() : errorForTarget(id);
        if (!rejection.isEmpty()) {
            return Reply.failed(new RpcException(rejection));
        }
        return consensus
                .transferLeadership(id)
                .otherwise(
                        cause -> Reply.failed(cause instanceof NotLeaderException ? cause : RpcException.from(cause)))
                .map(done -> Responses.unshared(true));
    }

    private String errorWithoutTarget() {
        boolean hasOtherVoters = consensus.members().stream()
                .anyMatch(member -> member.voter() && !member.id().equals(self));
        return hasOtherVoters ? "" : "cannot find peer";
    }

    private String errorForTarget(String id) {
        if (id.equals(self)) {
            return "cannot transfer leadership to itself";
        }
        Member member = member(id);
        if (member == null) {
            return "Could not find address for server id " + id;
        }
        return member.voter() ? "" : "cannot transfer leadership to " + id + ", which is not a voter";
    }

    private @Nullable Member member(String id) {
        for (Member member : consensus.members()) {
            if (member.id().equals(id)) {
                return member;
            }
        }
        return null;
    }
}
