package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code PUT /v1/praetor/remove} removes its target permanently, however it was registered. The tests with
 * real Consul agents need {@code CONSUL_BINARY}.
 */
@Tag("slow")
final class RemovalTest {

    private static final String WEB = "{\"ID\": \"web-1\", \"Name\": \"web\", \"Check\": {\"TTL\": \"1h\"}}";
    private static final String REMOVE_WEB = "{\"Node\": \"client\", \"ServiceID\": \"web-1\"}";

    @TempDir
    private Path directory;

    private TestAgent server;

    @BeforeEach
    void startServer() {
        server = TestAgent.start(directory, List.of("-dev", "-node", "server"));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    private List<String> clientFlags(String... extraFlags) throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        List<String> flags = new ArrayList<>(
                List.of("-node", "client", "-data-dir", data.toString(), "-retry-join", server.lanAddress()));
        flags.addAll(List.of(extraFlags));
        return flags;
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50));
    }

    private boolean isInCatalog() {
        return server.get("/v1/catalog/service/web").body().contains("\"web-1\"");
    }

    private static boolean isKnownTo(TestAgent agent) {
        return agent.get("/v1/agent/services").body().contains("\"web-1\"");
    }

    private void register(TestAgent client) {
        assertThat(client.put("/v1/agent/service/register", WEB).statusCode()).isEqualTo(200);
        await().until(this::isInCatalog);
    }

    private void remove(String body, String by) {
        HttpResponse<String> response = server.put("/v1/praetor/remove", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body().replace(": ", ":")).contains("\"Removed\":true", "\"By\":\"" + by + "\"");
    }

    private void assertRejected(String body, int status, String... fragments) {
        HttpResponse<String> response = server.put("/v1/praetor/remove", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(fragments);
    }

    private void awaitFailure() {
        await().until(() ->
                server.get("/v1/agent/members?filter=Status+==+4").body().contains("\"client\""));
    }

    /** Registers a marker service and waits for it to reach the catalog, which shows that the agent has synced. */
    private void awaitSync(TestAgent client, String name) {
        client.put("/v1/agent/service/register", "{\"Name\": \"" + name + "\"}");
        await().until(() -> server.get("/v1/catalog/services").body().contains("\"" + name + "\""));
    }

    @Test
    void removalFromALiveAgentSurvivesItsRestart() throws IOException {
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            register(client);
            remove(REMOVE_WEB, "agent");
            assertThat(isInCatalog()).as("when the answer is there").isFalse();
            await().until(() -> !isKnownTo(client));
            assertThat(client.get("/v1/agent/checks").body()).doesNotContain("web-1");
            client.kill();
        }
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            awaitSync(client, "later");
            assertThat(isInCatalog()).isFalse();
            assertThat(isKnownTo(client)).isFalse();
        }
    }

    @Test
    void reregisteredInstanceStays() throws IOException {
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            register(client);
            remove(REMOVE_WEB, "agent");
            // Races with the agent learning of the removal.
            register(client);
            awaitSync(client, "later");
            assertThat(isInCatalog()).isTrue();
            assertThat(isKnownTo(client)).isTrue();
        }
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            awaitSync(client, "latest");
            assertThat(isInCatalog()).isTrue();
        }
    }

    @Test
    void configuredInstanceReturnsAfterAReload() throws IOException {
        Path file = Files.writeString(directory.resolve("web.hcl"), "service { id = \"web-1\" name = \"web\" }");
        try (TestAgent client = TestAgent.start(directory, clientFlags("-config-file", file.toString()))) {
            await().until(this::isInCatalog);
            remove(REMOVE_WEB, "agent");
            await().until(() -> !isKnownTo(client));
            await().until(() ->
                    client.log().contains("Service was deregistered remotely but is defined in a configuration file"));
            client.put("/v1/agent/reload", "");
            await().until(this::isInCatalog);
            awaitSync(client, "later");
            assertThat(isInCatalog()).isTrue();
        }
    }

    @Test
    void killedAgentIsRemovedWithItsLastInstanceAndRejoinsWithoutIt() throws IOException {
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            register(client);
            client.put("/v1/agent/service/register", "{\"Name\": \"other\"}");
            assertRejected("{\"Node\": \"client\"}", 409, "Node \"client\" is alive", "praetor leave");
            client.kill();
            awaitFailure();
            remove(REMOVE_WEB, "catalog");
            assertThat(isInCatalog()).isFalse();
            remove("{\"Node\": \"client\", \"ServiceID\": \"other\"}", "force-leave");
            assertThat(server.get("/v1/catalog/nodes").body()).doesNotContain("\"client\"");
            assertThat(server.get("/v1/agent/members?filter=Status+==+3").body())
                    .contains("\"client\"");
        }
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            awaitSync(client, "later");
            assertThat(isInCatalog()).isFalse();
            assertThat(client.get("/v1/agent/services").body()).doesNotContain("web-1", "other");
            // RPC can overtake gossip, and only a member that is known to be alive can fail.
            await().until(() ->
                    server.get("/v1/agent/members?filter=Status+==+1").body().contains("\"client\""));
            client.kill();
            awaitFailure();
            remove("{\"Node\": \"client\"}", "force-leave");
            assertThat(server.get("/v1/catalog/nodes").body()).doesNotContain("\"client\"");
        }
    }

    @Test
    void offlineAgentLearnsOfARemovalAfterAServerRestart() throws IOException {
        server.close();
        server = TestAgent.durable(directory);
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            register(client);
            client.put("/v1/agent/service/register", "{\"Name\": \"other\"}");
            client.kill();
        }
        awaitFailure();
        remove(REMOVE_WEB, "catalog");
        server.close();
        server = TestAgent.durable(directory);
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            awaitSync(client, "later");
            assertThat(isInCatalog()).isFalse();
            assertThat(client.get("/v1/agent/services").body())
                    .contains("\"other\"")
                    .doesNotContain("web-1");
        }
    }

    @Test
    void removesAnExternalService() throws IOException {
        server.put(
                "/v1/catalog/register",
                "{\"Node\": \"outside\", \"Address\": \"10.0.0.1\", \"Service\": {\"ID\": \"web-1\", \"Service\":"
                        + " \"web\"}}");
        assertRejected("{}", 400, "Must provide Node");
        assertRejected("{\"Node\": \"nowhere\"}", 404, "no node \"nowhere\"");
        assertRejected("{\"Node\": \"outside\", \"ServiceID\": \"web\"}", 404, "no service with the ID \"web\"");
        assertRejected("{\"Node\": \"server\", \"ServiceID\": \"consul\"}", 409, "is the server on node \"server\"");
        remove("{\"Node\": \"outside\", \"ServiceID\": \"web-1\"}", "catalog");
        assertThat(isInCatalog()).isFalse();
        assertThat(server.get("/v1/catalog/nodes").body()).contains("\"outside\"");
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            assertThat(client.put("/v1/praetor/remove", "{\"Node\": \"outside\"}")
                            .body())
                    .isEqualTo("{\"Removed\":true,\"By\":\"catalog\",\"Note\":\"\"}");
        }
        assertThat(server.get("/v1/catalog/nodes").body()).doesNotContain("\"outside\"");
    }

    @Tag("consul")
    @Test
    void consulAgentRequiresManualDeregistration() throws IOException {
        RealConsul consul = RealConsul.require();
        try (TestAgent client = TestAgent.start(consul, directory, clientFlags())) {
            register(client);
            assertRejected(
                    REMOVE_WEB, 409, "runs a Consul agent", "consul services deregister -id=web-1", "\"Force\": true");
            assertThat(isInCatalog()).isTrue();
            remove("{\"Node\": \"client\", \"ServiceID\": \"web-1\", \"Force\": true}", "catalog");
            assertThat(isInCatalog()).isFalse();
            server.put("/v1/agent/service/register", "{\"Name\": \"own\"}");
            remove("{\"Node\": \"server\", \"ServiceID\": \"own\"}", "agent");
            await().until(() -> !server.get("/v1/agent/services").body().contains("\"own\""));
            awaitSync(client, "later");
            assertThat(client.log()).as("what is told to others").doesNotContain("Unhandled", "praetor:");
        }
    }

    @Tag("consul")
    @Test
    void consulServersRejectTheRequest() throws IOException {
        RealConsul consul = RealConsul.require();
        server.close();
        server = TestAgent.start(consul, directory, List.of("-dev", "-node", "server"));
        try (TestAgent client = TestAgent.start(directory, clientFlags())) {
            register(client);
            HttpResponse<String> response = client.put("/v1/praetor/remove", REMOVE_WEB);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(501);
        }
    }
}
