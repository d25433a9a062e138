package dev.praetor.server.feature;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcResponse;
import java.util.function.BooleanSupplier;

/**
 * Rejects the methods of unlisted features. It checks before a request is forwarded to the leader, so that the error
 * names the old servers even if the leader is one of them. Other datacenters have their own gates. Thread-safe.
 *
 * @param datacenter the local datacenter
 * @param caughtUp whether this server's state shows which features are in use; until then, the leader's gate decides
 */
public record GatedRouter(Router router, FeatureGate gate, String datacenter, BooleanSupplier caughtUp)
        implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (gate.isOpen(method.feature())
                || !isLocal(method.routing().datacenter().apply(request))
                || (method.routing().kind() == Routing.Kind.LEADER && !caughtUp.getAsBoolean())) {
            return router.call(method, request, caller);
        }
        return gate.require(method.feature()).then(_ -> router.call(method, request, caller));
    }

    private boolean isLocal(String target) {
        return target.isEmpty() || target.equals(datacenter);
    }
}
