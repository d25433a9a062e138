package dev.praetor.agent.limit;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;

/** Rate limits an agent's RPCs to its in-process server. Thread-safe. */
public record LimitedRouter(Router router, RpcRateLimiter limiter) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        RpcException error = limiter.check(method.name(), method.rateClass(), caller.source());
        return error == null ? router.call(method, request, caller) : Reply.failed(error);
    }
}
