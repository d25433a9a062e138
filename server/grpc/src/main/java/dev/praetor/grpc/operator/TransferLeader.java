package dev.praetor.grpc.operator;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.operator.OperatorProto.TransferLeaderResponse;
import dev.praetor.model.operator.LeaderTransferRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** {@code TransferLeader}: transfers Raft leadership to another server (wire-grpc.md section 6). */
public record TransferLeader(Router router) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        String id = OperatorProto.REQUEST.decode(request.message()).id();
        LeaderTransferRequest transfer = new LeaderTransferRequest("", id, new WriteRequest(request.token()));
        router.call(
                        OperatorMethods.TRANSFER_LEADER,
                        transfer,
                        new Caller(request.origin().from()))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Failure<RpcResponse<Boolean>>(Throwable cause) ->
                            responder.end(RpcStatuses.of(cause));
                        case Outcome.Success<RpcResponse<Boolean>>(RpcResponse<Boolean> response) ->
                            responder.respond(
                                    OperatorProto.RESPONSE.frame(new TransferLeaderResponse(response.value())));
                    }
                });
    }
}
