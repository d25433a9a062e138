package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a client agent and a server with gossip encryption: joining, RPC forwarding, catalog sync, leaving and failure
 * detection. The test with a real Consul server needs {@code CONSUL_BINARY}.
 */
@Tag("slow")
final class ClientAgentTest {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    @TempDir
    private Path directory;

    private TestAgent server() {
        return TestAgent.start(directory, List.of("-dev", "-node", "server", "-encrypt", KEY));
    }

    private TestAgent client(TestAgent server) throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        return TestAgent.start(
                directory,
                List.of(
                        "-node",
                        "client",
                        "-data-dir",
                        data.toString(),
                        "-encrypt",
                        KEY,
                        "-retry-join",
                        server.lanAddress()));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50));
    }

    @Test
    void forwardsRequestsAndSyncsServices() throws IOException {
        try (TestAgent server = server();
                TestAgent client = client(server)) {
            assertThat(client.get("/v1/agent/self").body()).contains("\"Server\":false", "\"known_servers\":\"1\"");
            assertThat(client.put("/v1/kv/key", "value").body().strip()).isEqualTo("true");
            assertThat(server.get("/v1/kv/key?raw").body()).isEqualTo("value");
            String index = client.get("/v1/kv/key")
                    .headers()
                    .firstValue("X-Consul-Index")
                    .orElseThrow();
            server.put("/v1/kv/key", "changed");
            assertThat(client.get("/v1/kv/key?raw&index=" + index).body()).isEqualTo("changed");

            client.put("/v1/agent/service/register", "{\"Name\": \"web\", \"Check\": {\"TTL\": \"60s\"}}");
            client.put("/v1/agent/check/pass/service:web", "");
            await().until(() ->
                    server.get("/v1/health/service/web?passing").body().contains("\"client\""));
            assertThat(client.get("/v1/snapshot").statusCode()).isEqualTo(200);
            for (TestAgent each : List.of(server, client)) {
                assertThat(each.get("/v1/agent/members").body()).contains("\"server\"", "\"client\"", "\"node\"");
            }
        }
    }

    @Tag("consul")
    @Test
    void worksWithAConsulServer() throws IOException {
        RealConsul consul = RealConsul.require();
        try (TestAgent server =
                        TestAgent.start(consul, directory, List.of("-dev", "-node", "server", "-encrypt", KEY));
                TestAgent client = client(server)) {
            assertThat(client.put("/v1/kv/key", "value").body().strip()).isEqualTo("true");
            assertThat(server.get("/v1/kv/key?raw").body()).isEqualTo("value");
            client.put("/v1/agent/service/register", "{\"Name\": \"web\"}");
            await().until(() ->
                    server.get("/v1/health/service/web?passing").body().contains("\"client\""));
            assertThat(client.terminate())
                    .as("exit code, log:%n%s", client.log())
                    .isZero();
            await().until(() -> !server.get("/v1/catalog/nodes").body().contains("\"client\""));
        }
    }

    @Test
    void leavingAgentIsDeregistered() throws IOException {
        try (TestAgent server = server();
                TestAgent client = client(server)) {
            await().until(() -> server.get("/v1/catalog/nodes").body().contains("\"client\""));
            // The server learns of the join first, and a client that knows no other member has nobody to tell.
            await().until(() -> client.get("/v1/agent/members").body().contains("\"server\""));
            assertThat(client.terminate())
                    .as("exit code, log:%n%s", client.log())
                    .isZero();
            assertThat(client.log()).contains("client starting leave", "Graceful exit completed");
            await().until(() ->
                    server.get("/v1/agent/members?filter=Status+==+3").body().contains("\"client\""));
            // Time out before the leader's next reconciliation, which would hide a node re-registered by a late write.
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !server.get("/v1/catalog/nodes").body().contains("\"client\""));
        }
    }

    @Test
    void killedAgentIsMarkedFailed() throws IOException {
        try (TestAgent server = server();
                TestAgent client = client(server)) {
            await().until(() -> server.get("/v1/health/node/client").body().contains("\"passing\""));
            client.kill();
            await().until(() -> server.get("/v1/health/node/client").body().contains("\"critical\""));
            assertThat(server.get("/v1/agent/members?filter=Status+==+4").body())
                    .contains("\"client\"");
        }
    }

    @Test
    void servesOnlyLocalStateWithoutAServer() throws IOException {
        TestAgent server = server();
        try (server;
                TestAgent client = client(server)) {
            client.put("/v1/agent/service/register", "{\"Name\": \"web\"}");
            server.kill();
            await().until(() -> client.get("/v1/kv/key").body().equals("No known Consul servers"));
            assertThat(client.get("/v1/kv/key").statusCode()).isEqualTo(500);
            for (String waiting : List.of("cached", "index=1&wait=1s")) {
                assertThat(client.get("/v1/health/service/db?" + waiting).body())
                        .isEqualTo("No known Consul servers");
            }
            assertThat(client.get("/v1/agent/services").body()).contains("\"web\"");
        }
    }
}
