package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Key TTLs, paging, write indexes, event streams and locks, through a client agent and in another datacenter. */
@Tag("slow")
final class ForwardedExtensionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String COUNT_RPCS =
            "telemetry { prometheus_retention_time = \"1h\", prefix_filter = [\"+consul.rpc.server.call\"] }";

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void workThroughAClientAgentInBothDatacenters(@TempDir Path directory) throws Exception {
        try (TestAgent local = TestAgent.start(directory, List.of("-dev", "-node=s1", "-hcl=" + COUNT_RPCS));
                TestAgent remote = TestAgent.start(
                        directory,
                        List.of("-dev", "-node=s2", "-datacenter=dc2", "-retry-join-wan=" + local.wanAddress()));
                TestAgent client = TestAgent.start(
                        directory,
                        List.of(
                                "-node=client",
                                "-data-dir=" + directory.resolve("client"),
                                "-retry-join=" + local.lanAddress()))) {
            await().atMost(TIMEOUT)
                    .until(() -> client.get("/v1/catalog/nodes?dc=dc2").statusCode() == 200);
            check(client, "dc=dc1");
            check(client, "dc=dc2");
            checkStreamsShareOneQuery(client, local);
            checkRemoteLock(client, remote);
            List<String> lock = List.of(Executable.path(), "lock", "-datacenter=dc2", "job", "true");
            assertThat(ExternalProgram.runToExit(Duration.ofMinutes(1), directory, client.environment(), lock)
                            .output())
                    .contains("A session needs a node in its datacenter's catalog");

            assertThat(header(client.get("/v1/operator/usage?global"), "X-Praetor-Omitted-Datacenters"))
                    .isEmpty();
            remote.kill();
            assertThat(header(client.get("/v1/operator/usage?global"), "X-Praetor-Omitted-Datacenters"))
                    .isEqualTo("dc2");
        }
    }

    /** Consul's client agents reject every session in another datacenter. */
    private static void checkRemoteLock(TestAgent client, TestAgent remote) {
        assertThat(client.put("/v1/session/create?dc=dc2", "{}").body()).endsWith("Missing node registration");

        await().until(() -> remote.get("/v1/health/node/s2").body().contains("serfHealth"));
        HttpResponse<String> created = client.put("/v1/session/create?dc=dc2", "{\"Node\": \"s2\"}");
        assertThat(created.statusCode()).as("%s", created.body()).isEqualTo(200);
        String session = created.body().split("\"", -1)[3];
        client.put("/v1/kv/lock?dc=dc2&acquire=" + session, "v");
        assertThat(remote.get("/v1/kv/lock").body()).contains(session);
    }

    private static void checkStreamsShareOneQuery(TestAgent client, TestAgent server) throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        try {
            List<Iterator<String>> streams = new ArrayList<>();
            for (int count = 0; count < 20; count++) {
                streams.add(data(stream(http, client, "/v1/health/service/shared")));
                streams.getLast().next();
            }
            long before = followCalls(server);
            for (int change = 0; change < 10; change++) {
                String node = "shared" + change;
                server.put("/v1/catalog/register", """
                    {"Node": "%s", "Address": "10.0.0.1", "Service": {"Service": "shared"}}
                    """.formatted(node));
                streams.forEach(events -> assertThat(events.next()).contains(node));
            }
            // One per change, and those that opening or closing a stream has interrupted. Separate queries would take
            // 200.
            assertThat(followCalls(server) - before).isBetween(1L, 40L);
        } finally {
            http.shutdownNow();
        }
    }

    private static long followCalls(TestAgent server) {
        return server.get("/v1/agent/metrics?format=prometheus")
                .body()
                .lines()
                .filter(line -> line.startsWith("consul_rpc_server_call_count") && line.contains("Praetor.Follow"))
                .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static void check(TestAgent client, String dc) throws Exception {
        client.put("/v1/kv/k/a?" + dc, "v");
        String index = header(client.put("/v1/kv/k/c?" + dc, "v"), "X-Praetor-Index");
        HttpResponse<String> page = client.get("/v1/kv/k/?keys&limit=1&stale&min-index=" + index + "&" + dc);
        assertThat(header(page, "X-Consul-Index")).isEqualTo(index);
        assertThat(header(page, "X-Praetor-Next")).isEqualTo("k/a");
        assertThat(client.get("/v1/kv/k/?keys&count&" + dc).body()).isEqualTo("{\"Count\":2}");
        assertThat(header(
                        client.put("/v1/config?" + dc, "{\"Kind\": \"service-defaults\", \"Name\": \"web\"}"),
                        "X-Praetor-Index"))
                .isNotEmpty();

        try (HttpClient http = HttpClient.newHttpClient();
                Stream<String> keyLines = stream(http, client, "/v1/kv/k/?recurse&" + dc);
                Stream<String> healthLines = stream(http, client, "/v1/praetor/health?service=web&" + dc);
                Stream<String> historyLines = stream(http, client, "/v1/praetor/history?kind=key&" + dc)) {
            Iterator<String> keys = data(keyLines);
            Iterator<String> health = data(healthLines);
            Iterator<String> history = data(historyLines);
            assertThat(keys.next()).contains("k/a", "k/c");
            assertThat(health.next()).isEqualTo("data: {\"Put\":[],\"Delete\":[]}");

            client.put("/v1/kv/k/b?ttl=1h&" + dc, "v");
            assertThat(header(client.get("/v1/kv/k/b?" + dc), "X-Praetor-Expires"))
                    .isNotEmpty();
            assertThat(keys.next()).contains("k/b").doesNotContain("k/a", "k/c");
            assertThat(history.next()).contains("\"Op\":\"create\"");
            client.put("/v1/kv/k/b?ttl=1s&" + dc, "v");
            assertThat(keys.next()).isEqualTo("data: {\"Put\":[],\"Delete\":[{\"Key\":\"k/b\"}]}");
            assertThat(history.next()).contains("\"Cause\":\"ttl\"");

            client.put("/v1/catalog/register", """
                {"Datacenter": "%s", "Node": "n1", "Address": "10.0.0.1", "Service": {"Service": "web"}}
                """.formatted(dc.substring("dc=".length())));
            assertThat(health.next()).contains("\"Node\":\"n1\"");
        }
    }

    private static Stream<String> stream(HttpClient http, TestAgent agent, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(agent.url() + path))
                .header("Accept", "text/event-stream")
                .build();
        HttpResponse<Stream<String>> response = http.send(request, HttpResponse.BodyHandlers.ofLines());
        assertThat(header(response, "Content-Type")).isEqualTo("text/event-stream");
        return response.body();
    }

    private static Iterator<String> data(Stream<String> lines) {
        return lines.filter(line -> line.startsWith("data: ")).iterator();
    }

    private static String header(HttpResponse<?> response, String name) {
        assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(200);
        return response.headers().firstValue(name).orElse("");
    }
}
