package dev.praetor.agent;

import dev.praetor.agent.stream.ConsulPeering;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.DestinationSlots;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;

/** Selects how a client agent's RPC reaches a server. Thread-safe. */
final class Delivery implements Router {

    /** The streams of two connections. The pool may open a third. */
    private static final int MAX_REMOTE_CALLS = 32_768;

    private final String localDatacenter;
    private final ConsulPeering peering;
    private final Router tickets;
    private final Router servers;

    /** Calls to a silent datacenter would otherwise take all streams to the agent's server. */
    private final DestinationSlots remoteSlots = new DestinationSlots(MAX_REMOTE_CALLS);

    /** @param tickets sends through {@code servers} too */
    Delivery(String localDatacenter, ConsulPeering peering, Router tickets, Router servers) {
        this.localDatacenter = localDatacenter;
        this.peering = peering;
        this.tickets = tickets;
        this.servers = servers;
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (method.routing().targets(localDatacenter, request)) {
            return send(method, request, caller);
        }
        String datacenter = method.routing().datacenter().apply(request);
        return remoteSlots.run(
                datacenter,
                1,
                () -> send(method, request, caller),
                () -> new RpcException(
                        ErrorCode.RATE_LIMITED,
                        "RPC rate limit exceeded: too many requests are waiting for datacenter "
                                + GoQuote.quote(datacenter)));
    }

    private <Q, R> Reply<RpcResponse<R>> send(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> overGrpc = peering.tryCall(method, request);
        if (overGrpc != null) {
            return overGrpc;
        }
        return (method.routing().ticketed() ? tickets : servers).call(method, request, caller);
    }
}
