package dev.praetor.server.route;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;

/**
 * A router for tests that round-trips every request and response through msgpack, as a remote RPC does. This lets a
 * single-server test detect responses that depend on data msgpack does not carry. Thread-safe.
 */
public final class MsgpackRouter implements Router {

    private final Router target;

    /**
     * @param target handles the decoded requests
     */
    public MsgpackRouter(Router target) {
        this.target = target;
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Q decoded = CallBodies.decode(CallBodies.encode(request, method.requestCodec()), method.requestCodec());
        Reply<RpcResponse<R>> response = target.call(method, decoded, caller);
        PendingReply<RpcResponse<R>> result = new PendingReply<>(response::cancel);
        response.whenDone(outcome -> result.complete(roundTrip(method, outcome)));
        return result;
    }

    private static <R> Outcome<RpcResponse<R>> roundTrip(Method<?, R> method, Outcome<RpcResponse<R>> outcome) {
        return switch (outcome) {
            case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) ->
                new Outcome.Success<>(new RpcResponse<>(
                        CallBodies.decode(
                                CallBodies.encode(response.value(), method.replyCodec()), method.replyCodec()),
                        Encodings.NONE,
                        response.writeIndex()));
            case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> {
                String message = cause.getMessage();
                yield new Outcome.Failure<>(RpcException.received(message == null ? cause.toString() : message));
            }
        };
    }
}
