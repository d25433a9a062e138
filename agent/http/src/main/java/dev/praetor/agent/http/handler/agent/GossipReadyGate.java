package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Delays requests to a handler until the agent has opened its gossip pools.
 *
 * @param pools completes once the pools are open
 */
record GossipReadyGate(Supplier<? extends Reply<?>> pools, Handler handler) implements Handler {

    /** Wraps a {@link LocalHandler} in the same way. */
    static LocalHandler before(Supplier<? extends Reply<?>> pools, LocalHandler handler) {
        return request -> {
            Function<Permissions, Reply<Response>> response = handler.handle(request);
            return permissions -> pools.get().then(opened -> response.apply(permissions));
        };
    }

    @Override
    public Reply<Response> handle(Request request) {
        return pools.get().then(opened -> handler.handle(request));
    }
}
