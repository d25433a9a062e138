package dev.praetor.agent.limit;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Method;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;

/** Rate limits an agent's RPCs to its in-process server. Thread-safe. */
public record LimitedRouter(Router router, RpcRateLimiter limiter) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        String error = limiter.check(method.name(), method.rateClass(), caller.source());
        return error == null ? router.call(method, request, caller) : Reply.failed(new RpcException(error));
    }
}
