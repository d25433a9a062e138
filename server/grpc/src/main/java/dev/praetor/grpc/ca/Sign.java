package dev.praetor.grpc.ca;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** {@code Sign}: signs a leaf certificate. */
public record Sign(Router router) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        String csr = CaProto.SIGN_REQUEST.decode(request.message()).csr();
        if (csr.isEmpty()) {
            responder.end(new Status(Code.INVALID_ARGUMENT, "CSR is required"));
            return;
        }
        CASignRequest sign = new CASignRequest("", csr, new WriteRequest(request.token()));
        router.call(ConnectCaMethods.SIGN, sign, new Caller(request.origin().from()))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Failure<RpcResponse<IssuedCert>>(Throwable cause) ->
                            responder.end(CaStatuses.of(cause));
                        case Outcome.Success<RpcResponse<IssuedCert>>(RpcResponse<IssuedCert> issued) ->
                            responder.respond(CaProto.SIGN_RESPONSE.frame(
                                    new CaProto.SignResponse(issued.value().certPem())));
                    }
                });
    }
}
