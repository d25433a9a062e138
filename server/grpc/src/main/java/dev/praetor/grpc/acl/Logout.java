package dev.praetor.grpc.acl;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.acl.ACLLogoutRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** {@code Logout}: deletes a token that a login created. Succeeds if the token no longer exists. */
public record Logout(Router router) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        AclProto.LogoutRequest decoded = AclProto.LOGOUT_REQUEST.decode(request.message());
        if (decoded.token().isEmpty()) {
            responder.end(new Status(Code.INVALID_ARGUMENT, "token is required"));
            return;
        }
        ACLLogoutRequest logout = new ACLLogoutRequest(decoded.datacenter(), new WriteRequest(decoded.token()));
        router.call(AclMethods.LOGOUT, logout, new Caller(request.origin().from()))
                .whenDone(outcome -> finish(outcome, responder));
    }

    private static void finish(Outcome<RpcResponse<Boolean>> outcome, Responder responder) {
        Status error = outcome instanceof Outcome.Failure<RpcResponse<Boolean>>(Throwable cause)
                        && ErrorCode.of(cause) != ErrorCode.TOKEN_NOT_FOUND
                ? AclStatuses.of(cause)
                : null;
        if (error == null) {
            responder.respond(AclProto.LOGOUT_RESPONSE.frame(new AclProto.LogoutResponse()));
        } else {
            responder.end(error);
        }
    }
}
