package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the agent's calls by method in {@code client.api.*} (metrics.md). Thread-safe; the map does not change after
 * construction.
 */
public final class MeteredRouter implements Router {

    private final Router router;
    private final Map<String, Api> countersByMethod = new HashMap<>();

    /** The counters of one method. */
    private record Api(Sample calls, Sample successes) {}

    /** Creates a router whose metrics are labeled with this agent's node name. */
    public MeteredRouter(Router router, Metrics metrics, String nodeName) {
        this.router = router;
        Label node = new Label("node", nodeName);
        for (Method<?, ?> method : AllMethods.list()) {
            String name = method.metrics().clientCounter();
            if (name != null) {
                countersByMethod.put(
                        method.name(),
                        new Api(
                                metrics.counter("client.api." + name, node),
                                metrics.counter("client.api.success." + name, node)));
            }
        }
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        Api api = countersByMethod.get(method.name());
        if (api == null) {
            return reply;
        }
        api.calls().increment();
        return reply.map(response -> {
            api.successes().increment();
            return response;
        });
    }
}
