package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/** Counts RPCs in {@code client.rpc}, which operators compare with {@code limits.rpc_rate}. Thread-safe. */
public final class CountedRouter implements Router {

    private final Router router;
    private final Sample calls;

    public CountedRouter(Router router, Metrics metrics) {
        this.router = router;
        calls = metrics.counter("client.rpc");
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        calls.increment();
        return router.call(method, request, caller);
    }
}
