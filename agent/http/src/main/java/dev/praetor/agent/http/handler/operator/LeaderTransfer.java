package dev.praetor.agent.http.handler.operator;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.LeaderTransferRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.OperatorMethods;
import java.nio.charset.StandardCharsets;

/**
 * {@code POST /v1/operator/raft/transfer-leader}: transfers leadership to another server (http-api.md row 112). Always
 * applies to the local datacenter.
 */
record LeaderTransfer(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectPartition(request);
        LeaderTransferRequest call = new LeaderTransferRequest(
                api.datacenter(), request.parameters().text("id"), new WriteRequest(common.token(request)));
        return api.call(OperatorMethods.TRANSFER_LEADER, call, request)
                .map(response ->
                        Response.json(("{\"Success\":" + response.value() + "}").getBytes(StandardCharsets.US_ASCII)));
    }
}
