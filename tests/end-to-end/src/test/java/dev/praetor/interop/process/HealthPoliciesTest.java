package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.client.PraetorClient;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks flap damping and the protect threshold through a server and a client agent. */
@Tag("slow")
@Tag("soak")
final class HealthPoliciesTest {
    private static final String PASSING = "/v1/health/service/web?passing";
    private static final String PROTECTED = "X-Praetor-Protected";

    @TempDir
    private Path directory;

    private final List<Integer> dnsPorts = Ports.free(2);

    private TestAgent server() {
        return TestAgent.start(
                directory,
                List.of(
                        "-dev",
                        "-node",
                        "server",
                        "-dns-port",
                        dnsPorts.getFirst().toString(),
                        "-hcl",
                        "telemetry { prometheus_retention_time = \"1m\" disable_hostname = true }"));
    }

    private List<String> clientFlags(TestAgent server) throws IOException {
        return List.of(
                "-node",
                "client",
                "-data-dir",
                Files.createDirectories(directory.resolve("client")).toString(),
                "-retry-join",
                server.lanAddress(),
                "-dns-port",
                dnsPorts.getLast().toString(),
                "-hcl",
                "disable_update_check = true dns_config { use_cache = true only_passing = true }");
    }

    @Test
    void policiesApplyOnEveryPath() throws IOException, InterruptedException {
        ExternalProgram.require("dig");
        try (TestAgent server = server();
                TestAgent client = TestAgent.start(directory, clientFlags(server));
                PraetorClient library =
                        PraetorClient.builder().addresses(client.url()).build()) {
            registerWeb(server);
            awaitReads(List.of(server, client), 1);
            awaitAddresses(2, 1);

            setPolicy(client, "web", "protect-threshold", "0.5");
            awaitReads(List.of(server, client), 3);
            awaitAddresses(2, 3);
            assertThat(library.services().instances("web")).hasSize(3);
            assertThat(client.get("/v1/praetor/explain/health?service=web").body())
                    .contains("\"Protected\":true");
            awaitGauge(server, "protected");
            server.post("/v1/query", "{\"Name\": \"q\", \"Service\": {\"Service\": \"web\", \"OnlyPassing\": true}}");
            assertThat(instances(server.get("/v1/query/q/execute").body())).isEqualTo(1);

            setPolicy(client, "web", "protect-threshold", "1");
            awaitAddresses(3, 3);
            deletingThePolicyUpdatesAStream(client);
            awaitReads(List.of(server, client), 1);
            awaitAddresses(2, 1);

            holdsAndReleases(server, client);
        }
    }

    @Tag("consul")
    @Test
    void consulAgentsAreDampedAndKeepStreaming() throws IOException {
        RealConsul consul = RealConsul.require();
        try (TestAgent server = server();
                TestAgent client = TestAgent.start(consul, directory, clientFlags(server))) {
            registerWeb(server);
            String index = client.get(PASSING + "&cached")
                    .headers()
                    .firstValue("X-Consul-Index")
                    .orElseThrow();
            setPolicy(client, "web", "protect-threshold", "0.5");
            HttpResponse<String> streamed = client.get(PASSING + "&index=" + index);
            assertThat(streamed.headers().firstValue("X-Consul-Query-Backend")).hasValue("streaming");
            assertThat(instances(streamed.body())).isEqualTo(1);
            assertThat(client.get(PASSING).body()).contains("node-passing");

            holdsAndReleases(server, client);
        }
    }

    private static void holdsAndReleases(TestAgent server, TestAgent client) {
        setPolicy(client, "api", "flap-window", "1h");
        client.put("/v1/agent/service/register", "{\"Name\": \"api\", \"Check\": {\"TTL\": \"1h\"}}");
        for (int turn = 1; turn <= 3; turn++) {
            client.put("/v1/agent/check/pass/service:api", "");
            awaitCheck(server, "\"passing\"");
            client.put("/v1/agent/check/fail/service:api", "");
            awaitCheck(server, turn < 3 ? "\"critical\"" : "\"Flapping:");
        }
        client.put("/v1/agent/check/pass/service:api?note=recovered", "");
        awaitGauge(server, "flapping");
        assertThat(server.get("/v1/praetor/explain/health?service=api").body())
                .containsPattern("\"Held\": ?true")
                .contains("praetor-flap-window");
        setPolicy(client, "api", "flap-window", "5s");
        awaitCheck(server, "\"recovered\"");
    }

    private static void deletingThePolicyUpdatesAStream(TestAgent agent) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(agent.url() + PASSING))
                .header("Accept", "text/event-stream")
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<Stream<String>> response = http.send(request, HttpResponse.BodyHandlers.ofLines());
            try (Stream<String> lines = response.body()) {
                assertThat(response.headers().firstValue(PROTECTED)).hasValue("true");
                Iterator<String> events =
                        lines.filter(line -> line.startsWith("data:")).iterator();
                assertThat(instances(events.next())).isEqualTo(3);
                agent.delete("/v1/config/service-defaults/web");
                assertThat(events.next())
                        .contains("node-warning", "node-critical")
                        .doesNotContain("node-passing");
            }
        }
    }

    private static void registerWeb(TestAgent server) {
        int host = 1;
        for (String status : List.of("passing", "warning", "critical")) {
            put(server, "/v1/catalog/register", """
                {"Node": "node-%1$s", "Address": "127.0.1.%2$s", "Service": {"Service": "web", "Port": 80},
                 "Check": {"Name": "web", "ServiceID": "web", "Status": "%1$s"}}
                """.formatted(status, host++));
        }
    }

    private static void setPolicy(TestAgent agent, String service, String policy, String value) {
        put(agent, "/v1/config", """
            {"Kind": "service-defaults", "Name": "%s", "Meta": {"praetor-%s": "%s"}}
            """.formatted(service, policy, value));
    }

    private static void put(TestAgent agent, String path, String body) {
        await().untilAsserted(() -> assertThat(agent.put(path, body).body()).startsWith("true"));
    }

    private static long instances(String body) {
        return Pattern.compile("\"Checks\"").matcher(body).results().count();
    }

    /** One instance passes, so a response with more must be protected. */
    private static void awaitReads(List<TestAgent> agents, int expected) {
        await().untilAsserted(() -> {
            for (TestAgent agent : agents) {
                for (String path : List.of(
                        PASSING,
                        PASSING + "&cached",
                        PASSING + "&index=1",
                        PASSING + "&near=_agent",
                        "/v1/praetor/health?service=web&passing")) {
                    HttpResponse<String> response = agent.get(path);
                    assertThat(instances(response.body())).as(path).isEqualTo(expected);
                    assertThat(response.headers().allValues(PROTECTED))
                            .as(path)
                            .isEqualTo(expected > 1 ? List.of("true") : List.of());
                }
            }
        });
    }

    private void awaitAddresses(long onServer, long onClient) {
        await().untilAsserted(() -> assertThat(dnsPorts).map(this::addresses).containsExactly(onServer, onClient));
    }

    private long addresses(int port) {
        return ExternalProgram.run(
                        directory,
                        Map.of(),
                        "dig",
                        "@127.0.0.1",
                        "-p",
                        Integer.toString(port),
                        "+short",
                        "web.service.consul")
                .lines()
                .count();
    }

    private static void awaitCheck(TestAgent server, String text) {
        await().untilAsserted(() ->
                assertThat(server.get("/v1/health/checks/api").body()).contains(text));
    }

    private static void awaitGauge(TestAgent server, String name) {
        await().untilAsserted(() -> assertThat(
                        server.get("/v1/agent/metrics?format=prometheus").body())
                .contains("praetor_health_" + name + " 1"));
    }
}
