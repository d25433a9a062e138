package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the agent's RPCs to its in-process server and times writes: {@code rpc.*}, {@code kvs.apply} and others
 * (metrics.md). Thread-safe; the map does not change after construction.
 */
public final class MeteredServer implements Router {

    private final Router router;
    private final Sample reads;
    private final Sample writes;
    private final CatalogTelemetry catalog;
    private final Map<String, Sample> timers = new HashMap<>();

    public MeteredServer(Router router, Metrics metrics) {
        this.router = router;
        reads = metrics.counter("rpc.query");
        writes = metrics.counter("rpc.request");
        catalog = new CatalogTelemetry(metrics);
        for (Method<?, ?> method : AllMethods.list()) {
            String timer = method.metrics().timer();
            if (timer != null) {
                timers.put(method.name(), metrics.sample(timer));
            }
        }
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Sample timer = timers.get(method.name());
        if (timer != null) {
            writes.increment();
            return timed(timer, method, request, caller);
        }
        reads.increment();
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        String prefix = method.metrics().serviceQueries();
        if (prefix == null || !(request instanceof ServiceSpecificRequest query)) {
            return reply;
        }
        return reply.map(response -> {
            catalog.count(prefix, query, response.value());
            return response;
        });
    }

    private <Q, R> Reply<RpcResponse<R>> timed(Sample timer, Method<Q, R> method, Q request, Caller caller) {
        long start = System.nanoTime();
        return router.call(method, request, caller).map(response -> {
            timer.addSince(start);
            return response;
        });
    }
}
