package dev.praetor.grpc.registry;

import dev.praetor.grpc.MethodLimiter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.peering.PeeringService;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.protocol.RateClass;
import dev.praetor.server.ServerNode;

/** The gRPC methods served on the server RPC port (wire-grpc.md section 2). */
public final class ServerMethods {

    /** The streaming subscription method. The name is also used for rate limiting. */
    public static final String SUBSCRIBE = "subscribe.StateChangeSubscription/Subscribe";

    private ServerMethods() {}

    /**
     * Returns the methods.
     *
     * @param streaming whether to serve subscriptions; without them, client agents that use streaming (the default)
     *     find no service instances
     * @param limiter applies the rate limits
     */
    public static Methods of(ServerNode node, boolean streaming, MethodLimiter limiter) {
        Methods.Builder methods = new Methods.Builder();
        if (streaming) {
            methods.add(
                    SUBSCRIBE,
                    limiter.apply(SUBSCRIBE, RateClass.READ, new Subscribe(node.admission(), node.watches())));
        }
        PublicMethods.addCa(methods, node.router(), node, limiter);
        PeeringService.addTo(methods, node.router(), limiter);
        return PublicMethods.addSharedMethods(methods, node.router(), limiter).build();
    }
}
