package dev.praetor.grpc.acl;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.model.acl.ACLLoginParams;
import dev.praetor.model.acl.ACLLoginRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.HashMap;
import java.util.Map;

/** {@code Login}: exchanges an auth method credential for an ACL token. */
public record Login(Router router) implements Method {

    private static final String UNKNOWN_METHOD = "ACL not found: auth method ";

    @Override
    public void call(Request request, Responder responder) {
        ACLLoginRequest wanted = read(request.message());
        router.call(AclMethods.LOGIN, wanted, new Caller(request.origin().from()))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Failure<RpcResponse<ACLToken>>(Throwable cause) -> responder.end(toStatus(cause));
                        case Outcome.Success<RpcResponse<ACLToken>>(RpcResponse<ACLToken> answer) ->
                            responder.answer(new MessageWriter()
                                    .framed(answer.value(), (out, token) -> out.message(1, token, Login::token))
                                    .toByteArray());
                    }
                });
    }

    private static ACLLoginRequest read(byte[] message) {
        MessageReader in = new MessageReader(message);
        String method = "";
        String credential = "";
        String datacenter = "";
        Map<String, String> meta = new HashMap<>();
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> method = in.textOr(method);
                case 2 -> credential = in.textOr(credential);
                case 3 -> {
                    if (in.isDelimited()) {
                        in.message().entryInto(meta);
                    }
                }
                case 6 -> datacenter = in.textOr(datacenter);
                default -> {}
            }
        }
        return new ACLLoginRequest(new ACLLoginParams(method, credential, meta), datacenter, new WriteRequest(""));
    }

    private static void token(MessageWriter out, ACLToken token) {
        out.text(1, token.accessorId()).text(2, token.secretId());
    }

    /** Any otherwise unclassified error means that the auth method rejected the credential. */
    private static Status toStatus(Throwable cause) {
        Status known = AclStatuses.of(cause);
        String text = known.text();
        if (text.startsWith(UNKNOWN_METHOD)) {
            return new Status(Code.INVALID_ARGUMENT, text.substring("ACL not found: ".length()));
        }
        return known.code() == Code.UNKNOWN ? new Status(Code.UNAUTHENTICATED, text) : known;
    }
}
