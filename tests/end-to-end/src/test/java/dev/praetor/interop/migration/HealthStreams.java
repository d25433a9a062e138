package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Blocking health queries for distinct services on a Consul client agent, which opens one gRPC stream to a server for
 * each. Thread-safe.
 */
final class HealthStreams implements AutoCloseable {
    private static final int SERVICES_PER_NODE = 50;

    /** The last response to each query, if it came from a stream. */
    private final AtomicReferenceArray<String> responses;

    private final Machine agent;
    private volatile boolean closed;

    /** Registers the services, and waits until every stream is open. */
    HealthStreams(Machine agent, int count) {
        this.agent = agent;
        responses = new AtomicReferenceArray<>(count);
        changeNodes("new");
        for (int node = 0; node < count / SERVICES_PER_NODE; node++) {
            agent.put(
                    "/v1/txn",
                    IntStream.range(node * SERVICES_PER_NODE, (node + 1) * SERVICES_PER_NODE)
                            .mapToObj(service -> """
                                {"Service": {"Verb": "set", "Node": "fleet-%1$d", "Service": {"ID": "s%2$d", "Service": "s%2$d"}}}
                                """.formatted(service / SERVICES_PER_NODE, service))
                            .collect(Collectors.joining(",", "[", "]")));
        }
        IntStream.range(0, count).forEach(service -> watch(service, "1"));
        await("new");
    }

    /** Changes every service, and waits until every stream has delivered the change. */
    void verify(String stage) {
        changeNodes(stage);
        await(stage);
    }

    private void changeNodes(String stage) {
        for (int node = 0; node < responses.length() / SERVICES_PER_NODE; node++) {
            String registration = """
                {"Node": "fleet-%d", "Address": "127.0.0.9", "NodeMeta": {"stage": "stage-%s"}}
                """.formatted(node, stage);
            eventually(() -> agent.put("/v1/catalog/register", registration));
        }
    }

    private void await(String stage) {
        eventually(() -> {
            long delivered = IntStream.range(0, responses.length())
                    .filter(service -> String.valueOf(responses.get(service)).contains("stage-" + stage))
                    .count();
            assertThat(delivered)
                    .as("streams that delivered the stage %s; the first has %s", stage, responses.get(0))
                    .isEqualTo(responses.length());
        });
    }

    private void watch(int service, String index) {
        if (closed) {
            return;
        }
        var _ = agent.sendAsync("GET", "/v1/health/service/s" + service + "?wait=80s&index=" + index, "")
                .whenComplete((response, failure) -> {
                    if (failure == null && response.statusCode() == 200) {
                        boolean streamed =
                                header(response, "X-Consul-Query-Backend").equals("streaming");
                        responses.set(service, streamed ? response.body() : "a response that was not streamed");
                        watch(service, header(response, "X-Consul-Index"));
                    } else {
                        // As in an election, a watch may see an error.
                        responses.set(service, failure == null ? response.body() : failure.toString());
                        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> watch(service, index));
                    }
                });
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @Override
    public void close() {
        closed = true;
    }
}
