package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drains instances in a cluster from {@code init}, whose agents have no token that may write a service. */
@Tag("slow")
final class RemoteMaintenanceTest {

    private static final String WRITE_WEB = "service \"web\" { policy = \"write\" }";
    private static final String CHECK = "_service_maintenance:web-1";
    private static final String WEB = "{\"ID\": \"web-1\", \"Name\": \"web\", \"Address\": \"192.0.2.1\"}";

    private final EnrolledCluster cluster;

    RemoteMaintenanceTest(@TempDir Path directory) {
        cluster = new EnrolledCluster(directory, AgentEnvironment.NO_PERIODIC_SYNC);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void drainsWithOnlyTheOperatorsPermission() throws IOException, InterruptedException {
        cluster.init("agentless { agent_api = true }\ntelemetry { prometheus_retention_time = \"1h\" }");
        cluster.join("c1", false, "data_dir = \"%s\"".formatted(cluster.file("c1", "data")));
        String operator = cluster.token(WRITE_WEB);
        String application = cluster.token(WRITE_WEB);
        cluster.agent("c1").put("/v1/agent/service/register?token=" + application, WEB);
        await().until(() -> passing().contains("web-1"));
        assertThat(server().delete("/v1/acl/token/" + accessor(application) + asRoot())
                        .statusCode())
                .isEqualTo(200);

        rejectsMistakes(operator);
        drainsWithoutADisk(operator);
        survivesACrashAndEndsLocally(operator);
        withdrawsAnInterruptedDrain(operator);
        drainsAClusterOwnedInstance(operator);
    }

    private void rejectsMistakes(String operator) {
        assertThat(set("c1", "web-1", true, "").statusCode()).isEqualTo(403);
        assertThat(set("c1", "", true, operator).statusCode()).isEqualTo(403);
        for (String body :
                List.of("{\"Node\": \"c1\"}", "{\"Node\": \"c1\", \"Service\": \"web-1\", \"Enable\": true}")) {
            assertThat(server().put("/v1/praetor/maintenance" + asRoot(), body).statusCode())
                    .isEqualTo(400);
        }
        assertThat(passing()).contains("web-1");
    }

    private void drainsWithoutADisk(String operator) throws IOException {
        Path checks = cluster.file("c1", "data/checks");
        Files.deleteIfExists(checks);
        Files.createFile(checks);
        assertThat(set("c1", "web-1", true, operator).body()).contains("a restart may undo it");
        assertThat(passing()).isEqualTo("[]");
        String accessor = accessor(operator);
        await().untilAsserted(() ->
                assertThat(cluster.get("praetor/history?kind=check")).contains(CHECK, accessor));

        Files.delete(checks);
        assertThat(set("c1", "web-1", true, operator).body().strip()).isEqualTo("{\"By\":\"agent\",\"Note\":\"\"}");
        try (Stream<Path> files = Files.list(checks)) {
            assertThat(files.filter(Files::isRegularFile).findFirst().orElseThrow())
                    .content()
                    .contains(CHECK)
                    .doesNotContain(operator);
        }
    }

    private void survivesACrashAndEndsLocally(String operator) throws IOException {
        String accessor = accessor(operator);
        cluster.agent("c1").kill();
        cluster.start("c1");
        assertThat(cluster.agent("c1").get("/v1/agent/checks" + asRoot()).body())
                .contains(CHECK);
        assertThat(cluster.get("health/checks/web")).contains(CHECK);

        cluster.agent("c1").put("/v1/agent/service/maintenance/web-1?enable=false&token=" + operator, "");
        await().until(() -> passing().contains("web-1"));
        assertThat(cluster.run("history", "-kind=maintenance").lines())
                .allMatch(line -> line.contains("maintenance of web (web-1 on c1)"))
                .allMatch(line -> line.contains("by token " + accessor))
                .satisfiesExactly(
                        end -> assertThat(end).contains("  end  ").endsWith("via c1"),
                        start -> assertThat(start).contains("  start  ").endsWith("via " + EnrolledCluster.FIRST));
    }

    /** Without {@code node:write}, the agent cannot claim the order. Freezing it would soon mark it as failed. */
    private void withdrawsAnInterruptedDrain(String operator) throws IOException, InterruptedException {
        setAgentToken(operator);
        List<String> prompts = eventCounts();
        Path output = cluster.file("c1", "maint.log");
        ProcessBuilder command = new ProcessBuilder(Executable.path(), "maint", "-enable", "-node=c1", "-service=web-1")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().putAll(Map.of("CONSUL_HTTP_ADDR", server().url(), "CONSUL_HTTP_TOKEN", operator));
        Process drain = command.start();
        try {
            await().until(() -> !eventCounts().equals(prompts));
            drain.destroy();
            assertThat(drain.waitFor()).isEqualTo(143);
        } finally {
            drain.destroyForcibly();
        }
        assertThat(output).content().contains("Interrupted. The request is withdrawn unless");
        assertThat(passing()).contains("web-1");

        // The agent takes orders oldest first, so it would have taken the drain before it confirms this one.
        setAgentToken(cluster.managementToken());
        assertThat(set("c1", "", false, cluster.managementToken()).statusCode()).isEqualTo(200);
        assertThat(passing()).contains("web-1");
    }

    private void setAgentToken(String secret) {
        assertThat(cluster.agent("c1")
                        .put("/v1/agent/token/agent" + asRoot(), "{\"Token\": \"" + secret + "\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    /** The leader sends an event as soon as it holds an order. */
    private List<String> eventCounts() {
        return cluster.get("agent/metrics?format=prometheus")
                .lines()
                .filter(line -> line.startsWith("consul_serf_events"))
                .toList();
    }

    private void drainsAClusterOwnedInstance(String operator) {
        assertThat(server().put("/v1/agent/service/register?token=" + operator, WEB)
                        .statusCode())
                .isEqualTo(200);
        assertThat(set("agentless", "", true, cluster.managementToken()).statusCode())
                .isEqualTo(409);
        assertThat(set("agentless", "web-1", true, operator).body()).contains("\"By\":\"catalog\"");
        assertThat(cluster.get("agent/checks")).contains(CHECK);
        assertThat(passing()).doesNotContain("agentless");

        set("agentless", "web-1", false, operator);
        assertThat(passing()).contains("agentless");
    }

    private HttpResponse<String> set(String node, String id, boolean enable, String token) {
        return server().put(
                        "/v1/praetor/maintenance?token=" + token,
                        "{\"Node\": \"%s\", \"ServiceID\": \"%s\", \"Enable\": %b}".formatted(node, id, enable));
    }

    private String accessor(String secret) throws IOException {
        return new ObjectMapper()
                .readTree(server().get("/v1/acl/token/self?token=" + secret).body())
                .required("AccessorID")
                .asText();
    }

    private String passing() {
        return cluster.get("health/service/web?passing").strip();
    }

    private String asRoot() {
        return "?token=" + cluster.managementToken();
    }

    private TestAgent server() {
        return cluster.agent(EnrolledCluster.FIRST);
    }
}
