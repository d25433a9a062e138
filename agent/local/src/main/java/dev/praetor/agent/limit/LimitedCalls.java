package dev.praetor.agent.limit;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;

/** Rate limits RPCs on the server port before decoding their bodies. Thread-safe. */
public record LimitedCalls(CallHandler handler, RpcRateLimiter limiter) implements CallHandler {

    @Override
    public Reply<byte[]> call(String method, byte[] body, CallOrigin origin) {
        // The handler rejects unknown methods without decoding anything.
        Method<?, ?> declared = AllMethods.findOnWire(method);
        RpcException error =
                declared == null ? null : limiter.check(declared.name(), declared.rateClass(), origin.from());
        return error == null ? handler.call(method, body, origin) : Reply.failed(error);
    }

    @Override
    public boolean isRepeatable(String method) {
        return handler.isRepeatable(method);
    }
}
