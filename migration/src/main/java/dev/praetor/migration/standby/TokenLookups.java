package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;

/**
 * Routes token lookups, which must not wait for a hold because stale reads depend on them. The leader's confirmation of
 * an unknown token therefore fails during one, and the first server's rejection stands.
 */
record TokenLookups(Router next, RequestSwitch requests) implements Router {
    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        CallKind kind = CallKind.of(method, method.routing().optionsOf(request));
        return requests.route().held() && kind != CallKind.STALE_READ
                ? Reply.failed(new RpcException("the takeover holds requests to the leader"))
                : next.call(method, request, caller);
    }
}
