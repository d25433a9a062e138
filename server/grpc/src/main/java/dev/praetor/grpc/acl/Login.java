package dev.praetor.grpc.acl;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.acl.AclProto.LoginRequest;
import dev.praetor.grpc.acl.AclProto.LoginResponse;
import dev.praetor.grpc.acl.AclProto.LoginToken;
import dev.praetor.model.acl.ACLLoginParams;
import dev.praetor.model.acl.ACLLoginRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** {@code Login}: exchanges an auth method credential for an ACL token. */
public record Login(Router router) implements Method {

    @Override
    public void call(Request request, Responder responder) {
        ACLLoginRequest login = decode(request.message());
        router.call(AclMethods.LOGIN, login, new Caller(request.origin().from()))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Failure<RpcResponse<ACLToken>>(Throwable cause) -> responder.end(toStatus(cause));
                        case Outcome.Success<RpcResponse<ACLToken>>(RpcResponse<ACLToken> response) ->
                            responder.respond(encode(response.value()));
                    }
                });
    }

    private static ACLLoginRequest decode(byte[] message) {
        LoginRequest login = AclProto.LOGIN_REQUEST.decode(message);
        return new ACLLoginRequest(
                new ACLLoginParams(login.authMethod(), login.bearerToken(), login.meta()),
                login.datacenter(),
                new WriteRequest(""));
    }

    private static byte[] encode(ACLToken token) {
        return AclProto.LOGIN_RESPONSE.frame(new LoginResponse(new LoginToken(token.accessorId(), token.secretId())));
    }

    /** Any otherwise unclassified error means that the auth method rejected the credential. */
    private static Status toStatus(Throwable cause) {
        Status status = AclStatuses.of(cause);
        String text = status.message();
        if (ErrorCode.of(cause) == ErrorCode.AUTH_METHOD_NOT_FOUND) {
            return new Status(Code.INVALID_ARGUMENT, text.substring("ACL not found: ".length()));
        }
        return status.code() == Code.UNKNOWN ? new Status(Code.UNAUTHENTICATED, text) : status;
    }
}
