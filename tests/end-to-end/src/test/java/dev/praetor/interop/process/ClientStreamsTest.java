package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.json.JsonTree;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.DnsLookup;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that Praetor and Consul client agents with default settings serve cached and blocking health queries from the
 * streaming backend (wire-grpc.md section 5.4). The Consul cases need {@code CONSUL_BINARY}.
 */
@Tag("slow")
@Tag("soak")
final class ClientStreamsTest {

    /** The implementations of the client agent and the server, in that order. */
    enum Pair {
        CONSUL_AND_OURS,
        OURS_AND_OURS,
        OURS_AND_CONSUL
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String WEB = "/v1/health/service/web";

    @TempDir
    private Path directory;

    private final List<TestAgent> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.reversed().forEach(TestAgent::close);
    }

    private TestAgent client(boolean ours, String... join) throws IOException {
        List<String> flags = new ArrayList<>(List.of(
                "-node",
                "client",
                "-data-dir",
                Files.createDirectories(directory.resolve("client")).toString()));
        for (String each : join) {
            flags.addAll(List.of("-retry-join", each));
        }
        TestAgent client = ours
                ? TestAgent.start(Executable.path(), directory, flags)
                : TestAgent.start(RealConsul.require(), directory, flags);
        running.add(client);
        return client;
    }

    /**
     * Returns the normalized instances of a response. Streaming does not distinguish empty from absent metadata, and
     * agents before 1.13 omit {@code PeerName}.
     */
    private static @Nullable Object instances(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return withoutEmpty(JsonTree.parse(response.body().getBytes(StandardCharsets.UTF_8)));
    }

    private static @Nullable Object withoutEmpty(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(ClientStreamsTest::withoutEmpty).toList();
        }
        if (!(value instanceof Map<?, ?> map)) {
            return value;
        }
        Map<Object, Object> kept = new LinkedHashMap<>();
        map.forEach((name, each) -> {
            boolean isEmpty = name.equals("Meta") && !(each instanceof Map<?, ?> meta && !meta.isEmpty())
                    || name.equals("PeerName") && "".equals(each);
            if (!isEmpty) {
                kept.put(name, withoutEmpty(each));
            }
        });
        return kept;
    }

    private static String index(HttpResponse<String> response) {
        return response.headers().firstValue("X-Consul-Index").orElseThrow();
    }

    /** Omits the length too, because a dev agent indents its JSON. */
    private static HttpHeaders staleHeaders(TestAgent agent) {
        return HttpHeaders.of(
                agent.get(WEB + "?stale").headers().map(),
                (name, _) -> !name.matches("(?i)Date|Content-Length|X-Consul-LastContact"));
    }

    private static void assertStreamed(HttpResponse<String> response) {
        assertThat(response.headers().firstValue("X-Consul-Query-Backend")).hasValue("streaming");
    }

    @Tag("consul")
    @ParameterizedTest
    @EnumSource
    void healthReadsMatchTheServerAsInstancesChange(Pair pair) throws IOException {
        List<String> flags = List.of("-dev", "-node", "server");
        TestAgent server = pair == Pair.OURS_AND_CONSUL
                ? TestAgent.start(RealConsul.require(), directory, flags)
                : TestAgent.start(directory, flags);
        running.add(server);
        TestAgent client = client(pair != Pair.CONSUL_AND_OURS, server.lanAddress());
        // An agent whose first stream is slow to open responds with an ordinary query meanwhile.
        await().pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertStreamed(client.get(WEB + "?cached")));
        List<Runnable> changes = List.of(
                () -> client.put(
                        "/v1/agent/service/register",
                        "{\"ID\": \"web-1\", \"Name\": \"web\", \"Port\": 80, \"Tags\": [\"a\", \"ä\"],"
                                + " \"Meta\": {\"version\": \"1\"}, \"Check\": {\"TTL\": \"1h\"}}"),
                () -> client.put("/v1/agent/check/pass/service:web-1", ""),
                () -> server.put("/v1/catalog/register", """
                    {"Node": "outside", "Address": "10.0.0.1", "NodeMeta": {"rack": "7"},
                     "Service": {"Service": "web", "Port": 81, "Weights": {"Passing": 3, "Warning": 1},
                                 "TaggedAddresses": {"wan": {"Address": "1.2.3.4", "Port": 8081}},
                                 "Proxy": {"Config": {"list": [1, 2.5, true, {"a": "b"}]}}},
                     "Check": {"Name": "alive", "Status": "critical", "Output": "not yet",
                               "Definition": {"HTTP": "http://10.0.0.1/", "Interval": "1m30s",
                                              "Header": {"Accept": ["a", "b"]}}}}\
                    """),
                () -> server.put("/v1/catalog/register", "{\"Node\": \"outside\", \"Address\": \"10.0.0.2\"}"),
                () -> server.put("/v1/txn", """
                    [{"Service": {"Verb": "set", "Node": "outside", "Service": {"ID": "b", "Service": "web"}}},
                     {"Service": {"Verb": "set", "Node": "outside", "Service": {"ID": "c", "Service": "web"}}}]\
                    """),
                () -> server.put(
                        "/v1/catalog/register",
                        "{\"Node\": \"outside\", \"Address\": \"10.0.0.2\","
                                + " \"Service\": {\"ID\": \"b\", \"Service\": \"other\"}}"),
                () -> client.put("/v1/agent/service/deregister/web-1", ""),
                () -> server.put("/v1/catalog/deregister", "{\"Node\": \"outside\"}"));
        for (Runnable change : changes) {
            String index = index(client.get(WEB + "?cached"));
            CompletableFuture<HttpResponse<String>> blocking =
                    CompletableFuture.supplyAsync(() -> client.get(WEB + "?wait=120s&index=" + index));
            change.run();
            HttpResponse<String> woken = blocking.join();
            assertStreamed(woken);
            assertThat(index(woken)).isNotEqualTo(index);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(instances(client.get(WEB + "?cached")))
                            .isEqualTo(instances(server.get(WEB)))
                            .isEqualTo(instances(client.get(WEB))));
            // Frequent stale reads must not differ from the others.
            for (int read = 0; read < 5; read++) {
                await().pollDelay(Duration.ZERO)
                        .untilAsserted(
                                () -> assertThat(client.get(WEB + "?stale").body())
                                        .isEqualTo(client.get(WEB).body()));
            }
            if (pair == Pair.OURS_AND_OURS) {
                await().pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertThat(staleHeaders(client)).isEqualTo(staleHeaders(server)));
            }
        }
        assertThat(instances(client.get(WEB + "?cached"))).isEqualTo(List.of());
    }

    @Tag("consul")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void streamFailsOverWhenItsServerIsKilled(boolean ours) throws IOException {
        List<Integer> ports = Ports.free(3);
        for (int number = 1; number <= 3; number++) {
            running.add(TestAgent.launch(
                    Executable.path(),
                    directory,
                    List.of(
                            "-server",
                            "-bootstrap-expect=3",
                            "-log-level=trace",
                            "-node=server-" + number,
                            "-data-dir=" + directory.resolve("server-" + number),
                            "-bind=127.0.0." + (70 + number),
                            "-server-port=" + ports.get(0),
                            "-serf-lan-port=" + ports.get(1),
                            "-serf-wan-port=" + ports.get(2),
                            "-retry-join=127.0.0.71:" + ports.get(1),
                            "-retry-join=127.0.0.72:" + ports.get(1))));
        }
        List<TestAgent> servers = List.copyOf(running);
        servers.forEach(TestAgent::awaitLeader);
        TestAgent client = client(ours, "127.0.0.71:" + ports.get(1), "127.0.0.72:" + ports.get(1));
        register(client, "web-1");
        await().atMost(TIMEOUT).until(() -> client.get(WEB + "?cached").body().contains("web-1"));

        TestAgent streamingServer = servers.stream()
                .filter(server -> server.log().contains("new subscription"))
                .findFirst()
                .orElseThrow();
        streamingServer.kill();
        register(client, "web-2");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(client.get(WEB + "?cached").body()).contains("web-1", "web-2"));
    }

    private static void register(TestAgent client, String id) {
        client.put("/v1/agent/service/register", "{\"ID\": \"" + id + "\", \"Name\": \"web\"}");
    }

    @Tag("consul")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void permissionChangesApplyImmediately(boolean ours) throws IOException, InterruptedException {
        RealConsul consul = ours ? null : RealConsul.require();
        TestAgent server = DefaultDenyAgents.server(directory);
        running.add(server);
        Path data = Files.createDirectories(directory.resolve("client"));
        DnsLookup dns = new DnsLookup(Ports.free(1).getFirst());
        TestAgent client = DefaultDenyAgents.client(
                consul,
                directory,
                data,
                server,
                List.of("-dns-port=" + dns.port(), "-hcl", "telemetry { prometheus_retention_time = \"1h\" }"));
        running.add(client);
        server.put(
                "/v1/catalog/register" + DefaultDenyAgents.AS_ROOT,
                "{\"Node\": \"outside\", \"Address\": \"10.0.0.1\", \"Service\": {\"Service\": \"web\"}}");
        DefaultDenyAgents.createToken(
                server,
                "aaaaaaaa-0000-4000-8000-000000000002",
                "service \"web\" { policy = \"read\" } node_prefix \"\" { policy = \"read\" }");
        String path = WEB + "?cached&token=aaaaaaaa-0000-4000-8000-000000000002";
        assertThat(client.get(path).body()).contains("outside");
        assertThat(client.get(WEB + "?cached").body().strip()).isEqualTo("[]");
        HttpResponse<String> unknown = client.get(WEB + "?cached&token=aaaaaaaa-0000-4000-8000-000000000003");
        assertThat(unknown.statusCode()).isEqualTo(403);
        assertThat(unknown.body()).endsWith("ACL not found");
        server.put(
                "/v1/acl/policy" + DefaultDenyAgents.AS_ROOT,
                "{\"Name\": \"unused\", \"Rules\": \"key \\\"a\\\" { policy = \\\"read\\\" }\"}");
        assertThat(client.get(path).body()).contains("outside");
        if (ours) {
            dnsSurvivesAnOutageButNotItsToken(server, client, dns);
        }
    }

    private static void dnsSurvivesAnOutageButNotItsToken(TestAgent server, TestAgent client, DnsLookup dns)
            throws IOException, InterruptedException {
        String web = "web.service.consul";
        String deleted = "aaaaaaaa-0000-4000-8000-000000000002";
        setDnsToken(client, deleted);
        await().until(() -> dns.addresses(web).equals("10.0.0.1") && hasCounted(client, "client.local_reads"));
        String self = server.get("/v1/acl/token/self?token=" + deleted).body();
        String accessor =
                (String) ((Map<?, ?>) JsonTree.parse(self.getBytes(StandardCharsets.UTF_8))).get("AccessorID");
        assertThat(server.delete("/v1/acl/token/" + accessor + DefaultDenyAgents.AS_ROOT)
                        .statusCode())
                .isEqualTo(200);
        await().until(() -> dns.addresses(web).equals("SERVFAIL"));

        // One lookup opens no view.
        setDnsToken(client, DefaultDenyAgents.ROOT);
        assertThat(dns.addresses(web)).isEqualTo("10.0.0.1");
        server.signal("STOP");
        try {
            assertThat(dns.addresses(web)).isEqualTo("10.0.0.1");
        } finally {
            server.signal("CONT");
        }
        await().ignoreExceptions()
                .until(() -> dns.addresses("db.service.consul").equals("NXDOMAIN"));

        server.kill();
        assertThat(dns.addresses(web)).isEqualTo("10.0.0.1");
        assertThat(dns.addresses("outside.node.dc1.consul")).isEqualTo("10.0.0.1");
        assertThat(dns.addresses("unknown.service.consul")).isEqualTo("SERVFAIL");
        assertThat(hasCounted(client, "dns.outage_reads")).isTrue();
        setDnsToken(client, deleted);
        assertThat(dns.addresses(web)).isEqualTo("SERVFAIL");
    }

    private static void setDnsToken(TestAgent agent, String token) {
        assertThat(agent.put("/v1/agent/token/dns" + DefaultDenyAgents.AS_ROOT, "{\"Token\": \"" + token + "\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    private static boolean hasCounted(TestAgent agent, String counter) {
        String name = "consul_" + counter.replace('.', '_');
        return agent.get("/v1/agent/metrics" + DefaultDenyAgents.AS_ROOT + "&format=prometheus")
                .body()
                .lines()
                .anyMatch(line -> line.matches(name + " [1-9].*"));
    }

    @Tag("consul")
    @Test
    void fallsBackToBlockingQueriesWithoutStreaming() throws IOException {
        TestAgent server = TestAgent.start(
                directory, List.of("-dev", "-node", "server", "-hcl", "rpc { enable_streaming = false }"));
        running.add(server);
        TestAgent client = client(true, server.lanAddress());
        register(client, "web-1");
        await().atMost(TIMEOUT).until(() -> client.get(WEB + "?cached").body().contains("web-1"));
        String index = index(client.get(WEB));
        CompletableFuture<HttpResponse<String>> blocking =
                CompletableFuture.supplyAsync(() -> client.get(WEB + "?wait=120s&index=" + index));
        register(client, "web-2");
        HttpResponse<String> woken = blocking.join();
        assertThat(woken.body()).contains("web-1", "web-2");
        assertThat(woken.headers().firstValue("X-Consul-Query-Backend")).hasValue("blocking-query");
    }
}
