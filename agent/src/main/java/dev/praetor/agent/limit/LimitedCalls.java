package dev.praetor.agent.limit;

import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.server.route.RpcException;

/** Rate limits RPCs on the server port before decoding their bodies. Thread-safe. */
public record LimitedCalls(CallHandler handler, RpcRateLimiter limiter) implements CallHandler {

    @Override
    public Reply<byte[]> call(String method, byte[] body, CallOrigin origin) {
        String refusal = limiter.refusal(method, origin.from());
        return refusal == null ? handler.call(method, body, origin) : Reply.failed(new RpcException(refusal));
    }
}
