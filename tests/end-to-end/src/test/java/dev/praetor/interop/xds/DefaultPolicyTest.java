package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What each part of an agent decides about a connection that matches no intention, on Praetor and on Consul. */
@Tag("slow")
final class DefaultPolicyTest {
    /** "Servers" are the responses that the servers compute: the check, the topology and the upstreams. */
    private static final String TABLE = """
        acl.enabled default_policy down_policy  default_intention_policy Praetor Consul:Envoy authorize servers
        false       allow          deny         unset                    allow   allow        allow     allow
        false       allow          extend-cache allow                    allow   allow        allow     allow
        false       allow          extend-cache deny                     deny    deny         deny      allow
        false       allow          extend-cache Allow                    deny    allow        deny      allow
        false       deny           allow        unset                    deny    deny         allow     allow
        false       deny           extend-cache allow                    allow   allow        allow     allow
        false       deny           extend-cache deny                     deny    deny         deny      allow
        false       deny           extend-cache Allow                    deny    deny         deny      allow
        true        allow          deny         unset                    allow   allow        allow     allow
        true        allow          extend-cache allow                    allow   allow        allow     allow
        true        allow          extend-cache deny                     deny    deny         deny      allow
        true        deny           allow        unset                    deny    deny         deny      deny
        true        deny           extend-cache allow                    allow   allow        allow     deny
        true        deny           extend-cache deny                     deny    deny         deny      deny
        """;

    private static final String AUTHORIZE = """
        {"Target": "db", "ClientCertURI": "spiffe://x.consul/ns/default/dc/dc1/svc/web"}
        """;

    @TempDir
    private Path directory;

    static Stream<List<String>> rows() {
        return TABLE.lines().skip(1).map(line -> List.of(line.split(" +")));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void everyPartOfPraetorAgrees(List<String> row) throws IOException {
        String log = assertDecisions(Executable.path(), row, row.get(4), row.get(4), row.get(4));

        assertThat(log.contains("even though ACLs are disabled"))
                .isEqualTo(row.getFirst().equals("false")
                        && row.get(1).equals("deny")
                        && row.get(3).equals("unset"));
    }

    @Tag("consul")
    @ParameterizedTest
    @MethodSource("rows")
    void consulDecidesAsTheTableSays(List<String> row) throws IOException {
        assertDecisions(TestMesh.consul(), row, row.get(5), row.get(6), row.get(7));
    }

    /** Returns the agent's log. */
    private String assertDecisions(String executable, List<String> row, String envoy, String authorize, String servers)
            throws IOException {
        String settings =
                """
                -hcl=acl {
                  enabled = %s  default_policy = "%s"  down_policy = "%s"
                  tokens { initial_management = "root"  default = "root" }
                }
                default_intention_policy = "%s"
                """.formatted(row.get(0), row.get(1), row.get(2), row.get(3).replace("unset", ""));
        try (TestMesh mesh = new TestMesh(directory)) {
            Node node = mesh.startAgent(
                    executable, "s1", "-server", "-bootstrap", "-hcl=performance { raft_multiplier = 1 }", settings);
            mesh.register(node, "db", 9000, "");
            mesh.register(node, "web", 9001, "{\"DestinationName\": \"db\", \"LocalBindPort\": 9002}");
            node.put("/v1/agent/service/register", """
                {"Name": "job", "Port": 9003, "Connect": {"SidecarService": {"Proxy": {"Mode": "transparent"}}}}
                """);
            int admin = mesh.freePort();
            mesh.startEnvoy(node, admin, "-proxy-id=db-sidecar-proxy", "-token=root");

            TestMesh.eventually(() -> {
                String listener = body(mesh.get(admin, "/config_dump?resource=dynamic_listeners"), "public_listener");
                String topology = "/v1/internal/ui/service-topology/";
                // Without any intention, a filter that lists the allowed callers lists none.
                assertThat(Map.of(
                                "Envoy",
                                        !listener.contains("envoy.filters.network.rbac")
                                                || listener.contains("\"DENY\""),
                                "authorize",
                                        body(node.agent().post("/v1/agent/connect/authorize", AUTHORIZE), "Authorized")
                                                .contains("true"),
                                "check",
                                        body(
                                                        node.agent()
                                                                .get(
                                                                        "/v1/connect/intentions/check?source=web&destination=db"),
                                                        "Allowed")
                                                .contains("true"),
                                "topology",
                                        body(node.agent().get(topology + "web?kind="), "\"Allowed\"")
                                                .contains("\"Allowed\":true"),
                                "upstreams",
                                        body(node.agent().get(topology + "job?kind="), "\"TransparentProxy\":true")
                                                .contains("\"Name\":\"db\"")))
                        .isEqualTo(Map.of(
                                "Envoy", envoy.equals("allow"),
                                "authorize", authorize.equals("allow"),
                                "check", servers.equals("allow"),
                                "topology", servers.equals("allow"),
                                "upstreams", servers.equals("allow")));
            });
            return node.agent().log();
        }
    }

    /** An error or an incomplete response must not pass for a denial. */
    private static String body(HttpResponse<String> response, String required) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).contains(required);
        return response.body();
    }
}
