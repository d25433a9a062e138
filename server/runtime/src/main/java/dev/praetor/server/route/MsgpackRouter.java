package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.wire.Codec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.delivery.CallBodies;
import java.util.Objects;

/**
 * A router for tests that round-trips every request and response through msgpack, as a remote RPC does. This lets a
 * single-server test detect responses that depend on data msgpack does not carry. Thread-safe.
 */
public record MsgpackRouter(Router target) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return target.call(method, roundTrip(request, method.requestCodec()), caller)
                .otherwise(cause -> Reply.failed(
                        RpcException.received(Objects.requireNonNullElse(cause.getMessage(), cause.toString()))))
                .map(response -> new RpcResponse<>(
                        roundTrip(response.value(), method.replyCodec()), Encodings.NONE, response.writeIndex()));
    }

    private static <T> T roundTrip(T value, Codec<T> codec) {
        return CallBodies.decode(CallBodies.encode(value, codec), codec);
    }
}
