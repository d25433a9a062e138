package dev.praetor.server.replication;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Method;
import dev.praetor.server.route.PrimaryForwarding;
import dev.praetor.server.route.Router;
import dev.praetor.server.route.RpcResponse;
import org.jspecify.annotations.Nullable;

/**
 * Redirects requests that only the primary datacenter can handle by rewriting their datacenter. Thread-safe.
 *
 * @param next routes a request to the datacenter it names
 * @param accessControl whether ACLs are enabled
 */
public record PrimaryRouter(Router next, PrimarySettings settings, boolean accessControl) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return next.call(method, placed(method.routing().primary(), request), caller);
    }

    private <Q> Q placed(@Nullable PrimaryForwarding<Q> part, Q request) {
        if (part == null
                || settings.isHere() && !part.keeps()
                || !part.condition().holds(request, accessControl, settings.hasTokens())) {
            return request;
        }
        return part.moved().apply(request, settings.name());
    }
}
