package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a client agent decides if its configuration omits the defaults that its servers have. */
@Tag("slow")
final class ClientDefaultsTest {
    private static final String LEAF = "/v1/agent/connect/ca/leaf/db";
    private static final String TOKENS = "tokens { agent = \"root\" }";

    @TempDir
    private Path directory;

    @Test
    void staysClosedIfOneServerLacksAcls() {
        try (TestMesh mesh = new TestMesh(directory)) {
            Node server = mesh.startAgent(Executable.path(), "s1", "-server", "-bootstrap", """
                -hcl=acl { enabled = true, default_policy = "deny", tokens { initial_management = "root", agent = "root" } }
                performance { raft_multiplier = 1 }
                """);
            String join = "-retry-join=" + server.agent().lanAddress();
            Node client = mesh.startAgent(Executable.path(), "c1", join, "-hcl=acl { " + TOKENS + " }");
            TestMesh.eventually(() ->
                    assertThat(client.agent().get(LEAF + "?token=root").body()).contains("PRIVATE KEY"));

            Node open = mesh.startAgent(Executable.path(), "s2", "-server", join);
            TestMesh.eventually(() -> assertThat(
                            client.agent().get("/v1/agent/members?token=root").body())
                    .contains("\"s2\""));
            assertThat(client.agent().get(LEAF).statusCode()).isEqualTo(403);

            Node late = mesh.startAgent(
                    Executable.path(), "c2", "-retry-join=" + open.agent().lanAddress(), "-ui");
            TestMesh.eventually(() ->
                    assertThat(late.agent().get("/v1/agent/self").statusCode()).isEqualTo(403));
            assertThat(late.agent().get("/ui/").body()).contains("aclsEnabled&quot;:true");

            // Only the server without ACLs is left to look up a token.
            server.agent().kill();
            TestMesh.eventually(
                    () -> assertThat(client.agent().get(LEAF + "?token=first").statusCode())
                            .isEqualTo(403));
            assertThat(client.agent().get(LEAF + "?token=second").statusCode()).isEqualTo(403);
        }
    }

    @Test
    void staysOpenWhileItsServersEnableAclsOneByOne() {
        try (TestMesh mesh = new TestMesh(directory)) {
            Node server = mesh.startAgent(Executable.path(), "s1", "-server", "-bootstrap");
            String join = "-retry-join=" + server.agent().lanAddress();
            Node client = mesh.startAgent(Executable.path(), "c1", join);
            TestMesh.eventually(() -> {
                try (Stream<Path> files = Files.walk(directory)) {
                    assertThat(files).anyMatch(file -> file.endsWith("server-defaults"));
                }
            });

            mesh.startAgent(Executable.path(), "s2", "-server", join, "-hcl=acl { enabled = true }");

            TestMesh.eventually(() ->
                    assertThat(client.agent().get("/v1/agent/members").body()).contains("\"s2\""));
            assertThat(client.agent().get("/v1/agent/self").body()).contains("\"acl\":\"disabled\"");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        deny  |      | enabled = true                           | false | 403
        deny  |      |                                          | false | 403
        deny  |      | enabled = true, default_policy = "allow" | true  | 200
        allow |      | enabled = true                           | true  | 200
        allow | deny |                                          | false | 200
        """)
    void followsItsServers(
            String policy, @Nullable String intentions, @Nullable String own, boolean admits, int anonymous)
            throws IOException {
        try (TestMesh mesh = new TestMesh(directory)) {
            Node server = mesh.startAgent(Executable.path(), "s1", "-server", "-bootstrap", """
                -hcl=acl { enabled = true, default_policy = "%s", tokens { initial_management = "root", agent = "root" } }
                default_intention_policy = "%s"
                performance { raft_multiplier = 1 }
                """.formatted(
                            policy, Objects.requireNonNullElse(intentions, "")));
            String[] flags = {
                "-retry-join=" + server.agent().lanAddress(),
                "-retry-interval=1s",
                "-hcl=acl { " + Objects.requireNonNullElse(own, "") + "\n" + TOKENS + " }"
            };
            Node client = mesh.startAgent(Executable.path(), "c1", flags);
            int upstream = mesh.freePort();
            int admin = mesh.freePort();
            client.put("/v1/agent/service/register?token=root", """
                {"Name": "db", "Port": %d, "Connect": {"SidecarService": {"Port": %d}}}
                """.formatted(mesh.startApplication(), upstream));

            TestMesh.eventually(() ->
                    assertThat(client.agent().get(LEAF + "?token=root").body()).contains("PRIVATE KEY"));
            mesh.startEnvoy(client, admin, "-proxy-id=db-sidecar-proxy", "-token=root");
            assertThat(client.agent().get(LEAF).statusCode()).isEqualTo(anonymous);
            assertThat(client.agent().get("/v1/agent/self?token=root").body()).contains("\"acl\":\"enabled\"");
            assertThat(client.agent()
                            .post("/v1/agent/connect/authorize?token=root", """
                                {"Target": "db", "ClientCertURI": "spiffe://x.consul/ns/default/dc/dc1/svc/web"}
                                """)
                            .body())
                    .contains("\"Authorized\":" + admits);
            TestMesh.eventually(() -> {
                String listener = mesh.get(admin, "/config_dump?resource=dynamic_listeners")
                        .body();
                // Without any intention, a filter that lists the allowed callers lists none.
                assertThat(listener).contains("envoy.filters.network.rbac");
                assertThat(listener.contains("\"DENY\"")).isEqualTo(admits);
            });

            if (anonymous == 403) {
                server.agent().kill();
                client.agent().terminate();
                Node restarted = mesh.startAgent(Executable.path(), "c1", flags[2]);
                TestMesh.eventually(
                        () -> assertThat(restarted.agent().get("/v1/agent/self").statusCode())
                                .isEqualTo(403));
                assertThat(restarted.agent().log()).contains("ACL Enabled: true", "ACL Default Policy: deny");
            }
        }
    }
}
