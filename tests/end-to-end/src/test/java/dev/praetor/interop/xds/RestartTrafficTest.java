package dev.praetor.interop.xds;

import static dev.praetor.interop.xds.TestMesh.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts a client agent or a sidecar while it carries traffic. */
@Tag("slow")
@Tag("soak")
final class RestartTrafficTest {

    private static final List<String> PROXIES = List.of("web-sidecar-proxy", "terminating-gateway", "ingress-gateway");

    @TempDir
    private Path directory;

    /** Envoy drains a listener's connections when it changes. */
    @Test
    void plannedRestartChangesNoListenerOfASidecarOrGateway() throws IOException, InterruptedException {
        try (TestMesh mesh = new TestMesh(directory)) {
            Node server = mesh.startAgent(Executable.path(), "server", "-dev");
            String[] flags = {
                "-serf-lan-port=" + mesh.freePort(),
                "-retry-join=" + server.agent().lanAddress()
            };
            Node client = mesh.startAgent(Executable.path(), "client", flags);
            List<Integer> adminPorts = startProxies(mesh, server, client);
            List<String> before = new ArrayList<>();
            for (int port : adminPorts) {
                before.add(listenerChanges(mesh, port));
            }

            client.put("/v1/praetor/restart", "");
            assertThat(client.agent().awaitExit()).isEqualTo(1);
            Path saved = directory.resolve("client/leaf-certificates.json");
            assertThat(Files.getPosixFilePermissions(saved)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            Node restarted = mesh.startAgent(Executable.path(), "client", client.grpcPort(), flags);
            awaitSynced(restarted);

            assertThat(saved).doesNotExist();
            for (int proxy = 0; proxy < adminPorts.size(); proxy++) {
                assertThat(listenerChanges(mesh, adminPorts.get(proxy)))
                        .as(PROXIES.get(proxy))
                        .isEqualTo(before.get(proxy));
            }
        }
    }

    @Test
    void sidecarsRestartWhileTheServersAreDown() throws IOException {
        restartSidecarsDuringAnOutage(Executable.path());
    }

    @Test
    void consulAlsoConfiguresSidecarsWhileTheServersAreDown() throws IOException {
        restartSidecarsDuringAnOutage(TestMesh.consul());
    }

    private void restartSidecarsDuringAnOutage(String executable) throws IOException {
        try (TestMesh mesh = new TestMesh(directory)) {
            String acls = """
                -hcl=acl { enabled = true, default_policy = "allow", tokens { initial_management = "root" } }\
                """;
            Node server = mesh.startAgent(executable, "server", "-dev", acls);
            Node client = mesh.startAgent(
                    executable, "client", "-retry-join=" + server.agent().lanAddress(), acls);
            int application = mesh.startApplication();
            int upstream = mesh.freePort();
            mesh.register(client, "db", application, "");
            mesh.register(
                    client, "web", application, "{\"DestinationName\": \"db\", \"LocalBindPort\": " + upstream + "}");
            List<Process> sidecars = startSidecars(mesh, client);
            mesh.awaitStatus(upstream, "/", 200);

            server.agent().process().destroyForcibly().onExit().join();
            sidecars.forEach(TestMesh::stop);
            startSidecars(mesh, client);
            mesh.awaitStatus(upstream, "/", 200);
        }
    }

    private static List<Process> startSidecars(TestMesh mesh, Node client) throws IOException {
        return List.of(
                mesh.startEnvoy(client, "-proxy-id=db-sidecar-proxy", "-token=root"),
                mesh.startEnvoy(client, "-proxy-id=web-sidecar-proxy", "-token=root"));
    }

    /** Returns the proxies' admin ports, once they carry traffic. */
    private static List<Integer> startProxies(TestMesh mesh, Node server, Node client) throws IOException {
        int application = mesh.startApplication();
        int upstream = mesh.freePort();
        server.configure("""
            {"Kind": "service-defaults", "Name": "web", "Protocol": "http"}
            {"Kind": "service-intentions", "Name": "web", "Sources": [{"Name": "a", "Action": "deny"}, {"Name": "b", "Action": "deny"}]}
            {"Kind": "terminating-gateway", "Name": "terminating-gateway", "Services": [{"Name": "db"}, {"Name": "cache"}]}
            {"Kind": "ingress-gateway", "Name": "ingress-gateway", "TLS": {"Enabled": true}, "Listeners": [{"Port": %d, \
            "Protocol": "http", "Services": [{"Name": "web", "Hosts": ["a.test", "b.test", "c.test"]}]}]}
            """.formatted(mesh.freePort()));
        server.put("/v1/agent/service/register", "{\"Name\": \"db\", \"Port\": " + application + "}");
        mesh.register(client, "web", application, "{\"DestinationName\": \"db\", \"LocalBindPort\": " + upstream + "}");
        for (String gateway : PROXIES.subList(1, PROXIES.size())) {
            client.put("/v1/agent/service/register", """
                {"Kind": "%1$s", "Name": "%1$s", "Address": "127.0.0.1", "Port": %2$d}
                """.formatted(gateway, mesh.freePort()));
        }
        List<Integer> adminPorts = new ArrayList<>();
        for (String proxy : PROXIES) {
            adminPorts.add(mesh.freePort());
            mesh.startEnvoy(client, adminPorts.getLast(), "-proxy-id=" + proxy);
        }
        mesh.awaitStatus(upstream, "/", 200);
        awaitSynced(client);
        return adminPorts;
    }

    private static void awaitSynced(Node node) {
        eventually(() -> {
            String statuses = node.agent().get("/v1/praetor/connect/proxies").body();
            assertThat(statuses.split("\"synced\"", -1)).as(statuses).hasSize(PROXIES.size() + 1);
        });
    }

    private static String listenerChanges(TestMesh mesh, int adminPort) throws IOException, InterruptedException {
        String counters = mesh.get(adminPort, "/stats?filter=listener_(added%7Cmodified%7Cremoved)")
                .body();
        assertThat(counters).containsPattern("listener_added: [1-9]");
        return counters;
    }
}
