package dev.praetor.agent.client;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.route.LeaderHold;
import dev.praetor.server.route.ServerClient;

/**
 * A client agent's router, which sends every RPC to a server. An RPC that failed without side effects is retried,
 * usually on another server, until {@code limits.rpc_hold_timeout} expires (wire-rpc.md 4.1). Thread-safe.
 *
 * @param hold created by {@link LeaderHold#ofClient} and closed by its creator
 */
public record ClientRouter(ServerClient servers, LeaderHold hold) implements Router {

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return hold.call(false, () -> servers.call(method, request, caller, this));
    }
}
