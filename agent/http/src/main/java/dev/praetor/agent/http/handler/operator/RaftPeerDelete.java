package dev.praetor.agent.http.handler.operator;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.RaftRemovePeerRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.OperatorMethods;

/** {@code DELETE /v1/operator/raft/peer}: removes a Raft peer by ID or address (http-api.md row 113). */
record RaftPeerDelete(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        Parameters parameters = request.parameters();
        boolean byId = parameters.has("id");
        boolean byAddress = parameters.has("address");
        if (!byId && !byAddress) {
            throw new HttpError(
                    400, "Must specify either ?id with the server's ID or ?address with IP:port of peer to remove");
        }
        if (byId && byAddress) {
            throw new HttpError(400, "Must specify only one of ?id or ?address");
        }
        RaftRemovePeerRequest call = new RaftRemovePeerRequest(
                common.datacenter(request),
                parameters.text("address"),
                parameters.text("id"),
                new WriteRequest(common.token(request)));
        return api.call(
                        byId ? OperatorMethods.RAFT_REMOVE_PEER_BY_ID : OperatorMethods.RAFT_REMOVE_PEER_BY_ADDRESS,
                        call,
                        request)
                .map(response -> Response.empty());
    }
}
