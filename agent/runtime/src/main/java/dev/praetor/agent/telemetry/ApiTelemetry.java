package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Method;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the agent's calls by method in {@code client.api.*} (metrics.md). Thread-safe; the map does not change after
 * construction.
 */
public final class ApiTelemetry {

    private final Map<String, Api> countersByMethod = new HashMap<>();

    /** The counters of one method. */
    private record Api(Sample calls, Sample successes) {}

    public ApiTelemetry(Metrics metrics, String nodeName) {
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

    /** Counts a call now, and its success when the returned reply completes. */
    public <T> Reply<T> count(Method<?, ?> method, Reply<T> reply) {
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
