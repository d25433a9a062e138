package dev.praetor.agent.limit;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.Answer;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Method;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcException;

/** Rate limits an agent's RPCs to its in-process server. Thread-safe. */
public record LimitedRouter(Router router, CallLimiter limiter) implements Router {

    @Override
    public <Q, R> Reply<Answer<R>> call(Method<Q, R> method, Q request, Caller caller) {
        String refusal = limiter.refusal(method.name(), caller.source());
        return refusal == null ? router.call(method, request, caller) : Reply.failed(new RpcException(refusal));
    }
}
