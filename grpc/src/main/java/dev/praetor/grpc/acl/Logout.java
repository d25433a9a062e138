package dev.praetor.grpc.acl;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.acl.ACLLogoutRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** {@code Logout}: deletes a token that a login created. Succeeds if the token no longer exists. */
public record Logout(Router router) implements Method {

    private static final byte[] DONE =
            new MessageWriter().framed("", (_, _) -> {}).toByteArray();

    @Override
    public void call(Request request, Responder responder) {
        MessageReader in = new MessageReader(request.message());
        String token = "";
        String datacenter = "";
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> token = in.textOr(token);
                case 2 -> datacenter = in.textOr(datacenter);
                default -> {}
            }
        }
        if (token.isEmpty()) {
            responder.end(new Status(Code.INVALID_ARGUMENT, "token is required"));
            return;
        }
        ACLLogoutRequest wanted = new ACLLogoutRequest(datacenter, new WriteRequest(token));
        router.call(AclMethods.LOGOUT, wanted, new Caller(request.origin().from()))
                .whenDone(outcome -> finish(outcome, responder));
    }

    private static void finish(Outcome<RpcResponse<Boolean>> outcome, Responder responder) {
        Status refusal = outcome instanceof Outcome.Failure<RpcResponse<Boolean>>(Throwable cause)
                ? AclStatuses.of(cause)
                : null;
        if (refusal == null || refusal.text().equals("ACL not found")) {
            responder.answer(DONE);
        } else {
            responder.end(refusal);
        }
    }
}
