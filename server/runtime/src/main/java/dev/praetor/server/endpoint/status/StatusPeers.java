package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import java.util.List;

/** Returns the addresses of all Raft peers. */
public record StatusPeers(Consensus consensus) implements ServiceMethod<DCSpecificRequest, List<String>> {

    @Override
    public Reply<RpcResponse<List<String>>> call(DCSpecificRequest request, Permissions permissions) {
        return Reply.of(Responses.unshared(
                consensus.members().stream().map(Member::address).toList()));
    }
}
