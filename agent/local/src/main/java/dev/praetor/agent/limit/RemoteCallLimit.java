package dev.praetor.agent.limit;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.DestinationSlots;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;

/**
 * Limits a client agent's calls to other datacenters. They share the streams to the agent's server with local calls,
 * and would take all of them while a datacenter is silent. Thread-safe.
 */
public final class RemoteCallLimit implements Router {

    /** The streams of two connections. The pool may open a third. */
    private static final int MAX_CALLS = 32_768;

    private final Router router;
    private final String localDatacenter;
    private final DestinationSlots slots = new DestinationSlots(MAX_CALLS);

    public RemoteCallLimit(Router router, String localDatacenter) {
        this.router = router;
        this.localDatacenter = localDatacenter;
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        if (method.routing().targets(localDatacenter, request)) {
            return router.call(method, request, caller);
        }
        String datacenter = method.routing().datacenter().apply(request);
        return slots.run(
                datacenter,
                1,
                () -> router.call(method, request, caller),
                () -> new RpcException(
                        ErrorCode.RATE_LIMITED,
                        "RPC rate limit exceeded: too many requests are waiting for datacenter "
                                + GoQuote.quote(datacenter)));
    }
}
