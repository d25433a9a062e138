package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;

/** Returns the leader's address, or an empty string if there is no known leader. */
public final class StatusLeader implements ServiceMethod<DCSpecificRequest, String> {

    private final Consensus consensus;

    public StatusLeader(Consensus consensus) {
        this.consensus = consensus;
    }

    @Override
    public Reply<RpcResponse<String>> call(DCSpecificRequest request, Permissions rights) {
        String leader = consensus.leadership().leaderId();
        for (Member member : consensus.members()) {
            if (member.id().equals(leader)) {
                return Reply.of(Answers.own(member.address()));
            }
        }
        return Reply.of(Answers.own(""));
    }
}
