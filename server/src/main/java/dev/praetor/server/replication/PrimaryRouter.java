package dev.praetor.server.replication;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PrimaryForwarding;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.settings.PrimarySettings;
import org.jspecify.annotations.Nullable;

/**
 * Redirects requests that only the primary datacenter can handle by rewriting their datacenter. Thread-safe.
 *
 * @param next routes a request to the datacenter it names
 * @param aclsEnabled whether ACLs are enabled
 */
public record PrimaryRouter(Router next, PrimarySettings settings, boolean aclsEnabled) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return next.call(method, redirect(method.routing().primary(), request), caller);
    }

    private <Q> Q redirect(@Nullable PrimaryForwarding<Q> forwarding, Q request) {
        if (forwarding == null
                || settings.isPrimary() && !forwarding.appliesInPrimary()
                || !forwarding.condition().matches(request, aclsEnabled, settings.hasTokens())) {
            return request;
        }
        return forwarding.withDatacenter().apply(request, settings.name());
    }
}
