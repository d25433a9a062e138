package dev.praetor.interop.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a client agent and a server with a default-deny policy. The client resolves tokens through the server. The
 * tests with a real Consul need {@code CONSUL_BINARY}.
 */
@Tag("slow")
final class ClientAgentAclTest {

    private static final String AS_ROOT = DefaultDenyAgents.AS_ROOT;
    private static final String WEB = "aaaaaaaa-0000-4000-8000-000000000002";
    private static final String AGENT = "aaaaaaaa-0000-4000-8000-000000000003";
    private static final String AS_WEB = "?token=" + WEB;

    @TempDir
    private Path directory;

    @Test
    void tokensApplyOnClientAndServer() throws IOException {
        assertTokensApply(null, null);
    }

    @Tag("consul")
    @Test
    void consulServerTokensApplyOnPraetorClient() throws IOException {
        assertTokensApply(RealConsul.require(), null);
    }

    @Tag("consul")
    @Test
    void praetorServerTokensApplyOnConsulClient() throws IOException {
        assertTokensApply(null, RealConsul.require());
    }

    /** The agent token has the permissions that the manual recommends. */
    @Test
    void serviceWritePermissionAllowsRemoval() throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(directory);
                TestAgent client = DefaultDenyAgents.client(null, directory, data, server)) {
            DefaultDenyAgents.createToken(server, WEB, "service \"web\" { policy = \"write\" }");
            DefaultDenyAgents.createToken(server, AGENT, """
                node "client" { policy = "write" }
                service_prefix "" { policy = "read" }
                """);
            client.put("/v1/agent/token/agent" + AS_ROOT, "{\"Token\": \"" + AGENT + "\"}");
            client.put("/v1/agent/service/register" + AS_ROOT, "{\"Name\": \"db\"}");
            client.put("/v1/agent/service/register" + AS_WEB, "{\"Name\": \"web\"}");
            await().until(() ->
                    server.get("/v1/catalog/service/web" + AS_ROOT).body().contains("\"client\""));
            assertRejected(client.put("/v1/praetor/remove" + AS_WEB, "{\"Node\": \"client\", \"ServiceID\": \"db\"}")
                    .statusCode());
            assertThat(client.put("/v1/praetor/remove" + AS_WEB, "{\"Node\": \"client\", \"ServiceID\": \"web\"}")
                            .body())
                    .contains("\"agent\"");
            await().until(() ->
                    !client.get("/v1/agent/services" + AS_ROOT).body().contains("\"web\""));
            assertThat(client.get("/v1/agent/services" + AS_ROOT).body()).contains("\"db\"");
            assertThat(client.log()).doesNotContain("Failed to confirm a service removal");
        }
    }

    private void assertTokensApply(@Nullable RealConsul serverConsul, @Nullable RealConsul clientConsul)
            throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(serverConsul, directory);
                TestAgent client = DefaultDenyAgents.client(clientConsul, directory, data, server)) {
            DefaultDenyAgents.createToken(server, WEB, """
                service "web" { policy = "write" }
                key_prefix "web/" { policy = "read" }
                """);

            assertRejected(client.get("/v1/kv/web/port").statusCode());
            assertThat(client.put("/v1/kv/web/port" + AS_ROOT, "80").body().strip())
                    .isEqualTo("true");
            assertThat(client.get("/v1/kv/web/port" + AS_WEB + "&raw").body()).isEqualTo("80");
            assertRejected(client.put("/v1/kv/web/port" + AS_WEB, "81").statusCode());

            assertRejected(client.put("/v1/agent/service/register" + AS_WEB, "{\"Name\": \"db\"}")
                    .statusCode());
            assertThat(client.put("/v1/agent/service/register" + AS_WEB, "{\"Name\": \"web\"}")
                            .statusCode())
                    .isEqualTo(200);
            await().until(() ->
                    server.get("/v1/catalog/service/web" + AS_ROOT).body().contains("\"client\""));
            assertThat(client.get("/v1/agent/services" + AS_WEB).body()).contains("\"web\"");
            assertThat(client.get("/v1/agent/services").body().strip()).isEqualTo("{}");

            assertDeletedTokenExpires(server, client);
            if (serverConsul == null && clientConsul == null) {
                for (TestAgent agent : List.of(server, client)) {
                    assertThat(agent.log()).contains("[DEBUG]").doesNotContain(DefaultDenyAgents.ROOT, WEB);
                }
            }
        }
    }

    /**
     * The client's cached token stays valid while no server responds, and expires once a server reports it as deleted.
     */
    private static void assertDeletedTokenExpires(TestAgent server, TestAgent client) {
        String accessor = server.get("/v1/acl/token/self" + AS_WEB)
                .body()
                .replaceAll("(?s).*\"AccessorID\": ?\"([^\"]+)\".*", "$1");
        assertThat(server.delete("/v1/acl/token/" + accessor + AS_ROOT).statusCode())
                .isEqualTo(200);
        await().until(() -> client.get("/v1/agent/services" + AS_WEB).statusCode() == 403);
        assertThat(client.get("/v1/agent/services" + AS_ROOT).body()).contains("\"web\"");
        server.kill();
        await().until(() -> client.get("/v1/kv/web/port" + AS_ROOT).statusCode() == 500);
        assertThat(client.get("/v1/agent/services" + AS_ROOT).body()).contains("\"web\"");
    }

    private static void assertRejected(int status) {
        assertThat(status).isEqualTo(403);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50));
    }
}
