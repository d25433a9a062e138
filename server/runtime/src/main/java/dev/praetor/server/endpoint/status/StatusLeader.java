package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Returns the leader's address, or an empty string if there is no known leader. */
public record StatusLeader(Consensus consensus) implements ServiceMethod<DCSpecificRequest, String> {

    @Override
    public Reply<RpcResponse<String>> call(DCSpecificRequest request, Permissions permissions) {
        String leader = consensus.leadership().leaderId();
        for (Member member : consensus.members()) {
            if (member.id().equals(leader)) {
                return Reply.of(Responses.unshared(member.address()));
            }
        }
        return Reply.of(Responses.unshared(""));
    }
}
