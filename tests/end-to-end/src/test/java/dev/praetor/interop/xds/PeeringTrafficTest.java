package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends HTTP and TCP traffic between two peered clusters, whose servers also connect through the mesh gateways. */
@Tag("slow")
@Tag("soak")
final class PeeringTrafficTest {

    private static final String ACLS = """
        -hcl=acl { enabled = true default_policy = "deny" tokens { initial_management = "ROOT" default = "ROOT" } }\
        """.replace("ROOT", "11111111-1111-1111-1111-111111111111");

    private final TestMesh mesh;

    PeeringTrafficTest(@TempDir Path directory) {
        mesh = new TestMesh(directory);
    }

    @AfterEach
    void stop() {
        mesh.close();
    }

    @Test
    void betweenPraetorClusters() throws IOException {
        carryTraffic(server(Executable.path(), "west"), server(Executable.path(), "east"));
    }

    @Test
    void wildcardDenyCoversPeersUnderDefaultAllow() throws IOException {
        Node exporter = server(Executable.path(), "east", "-hcl=default_intention_policy = \"allow\"");
        List<Integer> ports = connect(server(Executable.path(), "west"), exporter);
        String intentions = "{\"Kind\": \"service-intentions\", \"Name\": \"*\", \"Sources\": [%s]}";
        String denyAll = "{\"Name\": \"*\", \"Action\": \"deny\"}";

        exporter.configure(intentions.formatted(denyAll));
        mesh.awaitStatus(ports.getFirst(), "/", 403);
        TestMesh.eventually(() -> assertThat(isServed(ports.getLast())).isFalse());

        exporter.configure(
                intentions.formatted(denyAll + ", {\"Name\": \"web\", \"Peer\": \"west\", \"Action\": \"allow\"}"));
        mesh.awaitStatus(ports.getFirst(), "/", 200);
        TestMesh.eventually(() -> assertThat(isServed(ports.getLast())).isTrue());
    }

    /** Uses a new connection, because an open one keeps its intentions until Envoy has drained it. */
    private static boolean isServed(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (SocketException reset) {
            return false;
        }
    }

    @Tag("consul")
    @Test
    void fromPraetorToConsul() throws IOException {
        String consul = TestMesh.consul();
        carryTraffic(server(Executable.path(), "west"), server(consul, "east"));
    }

    @Tag("consul")
    @Test
    void fromConsulToPraetor() throws IOException {
        carryTraffic(server(TestMesh.consul(), "west"), server(Executable.path(), "east"));
    }

    /** The state of a migration that starts with the client agents. */
    @Tag("consul")
    @Test
    void betweenPraetorClientAgentsOfConsulServers() throws IOException {
        Node importer = clientOfConsul("west");
        Node exporter = clientOfConsul("east");
        carryTraffic(importer, exporter);

        assertThat(exporter.agent().get("/v1/exported-services").body()).contains("\"api\"", "\"west\"");
        HttpResponse<String> peerings = importer.agent().get("/v1/peerings");
        assertThat(peerings.body()).contains("\"east\"", "ACTIVE");
        assertThat(peerings.headers().firstValueAsLong("X-Consul-Index").orElseThrow())
                .isGreaterThan(1);
        assertThat(importer.agent().get("/v1/peering/missing").statusCode()).isEqualTo(404);
        assertThat(importer.agent().get("/v1/peerings?token=anonymous").statusCode())
                .isEqualTo(403);
        assertThat(importer.agent().delete("/v1/peering/east").statusCode()).isEqualTo(200);
        TestMesh.eventually(
                () -> assertThat(importer.agent().get("/v1/peering/east").statusCode())
                        .isEqualTo(404));
        assertThat(importer.agent().log() + exporter.agent().log()).doesNotContain("can't find");
    }

    private Node server(String executable, String datacenter, String... more) {
        Stream<String> flags = Stream.of(
                "-server", "-bootstrap", "-datacenter=" + datacenter, "-grpc-tls-port=" + mesh.freePort(), ACLS);
        return mesh.startAgent(
                executable, datacenter, Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
    }

    private Node clientOfConsul(String datacenter) {
        String server = server(TestMesh.consul(), datacenter).agent().lanAddress();
        return mesh.startAgent(
                Executable.path(), datacenter + "-client", "-datacenter=" + datacenter, "-retry-join=" + server, ACLS);
    }

    /** Returns the importer's ports for an HTTP service and a TCP service, once both work. */
    private List<Integer> connect(Node importer, Node exporter) throws IOException {
        startGateway(exporter, "east-gateway");
        startGateway(importer, "west-gateway");
        int application = mesh.startApplication();
        int apiPort = mesh.freePort();
        int dbPort = mesh.freePort();
        exporter.configure("""
            {"Kind": "service-defaults", "Name": "api", "Protocol": "http"}
            {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "*", "Consumers": [{"Peer": "west"}]}]}
            {"Kind": "service-intentions", "Name": "*", "Sources": [{"Name": "web", "Peer": "west", "Action": "allow"}]}
            """);
        startSidecar(exporter, "api", application, "");
        startSidecar(exporter, "db", application, "");
        startSidecar(importer, "web", application, """
            {"DestinationName": "api", "DestinationPeer": "east", "LocalBindPort": %d, "MeshGateway": {"Mode": "local"}},
            {"DestinationName": "db", "DestinationPeer": "east", "LocalBindPort": %d, "MeshGateway": {"Mode": "remote"}}
            """.formatted(apiPort, dbPort));

        TestMesh.peer(exporter, "east", importer, "west");

        mesh.awaitStatus(apiPort, "/", 200);
        mesh.awaitStatus(dbPort, "/", 200);
        return List.of(apiPort, dbPort);
    }

    private void carryTraffic(Node importer, Node exporter) throws IOException {
        int apiPort = connect(importer, exporter).getFirst();
        if (importer.executable().equals(Executable.path())) {
            assertThat(importer.agent()
                            .get("/v1/praetor/connect/explain?source=web&destination=api")
                            .body())
                    .contains(
                            "The peering east is active.",
                            "Healthy mesh gateways in west: 1 of 1.",
                            "lead to api in peer east: 1 of 1.");
        }
        exporter.configure("""
            {"Kind": "service-intentions", "Name": "api", "Sources": [{"Name": "web", "Peer": "west", "Action": "deny"}]}
            """);
        mesh.awaitStatus(apiPort, "/", 403);
    }

    private void startGateway(Node node, String name) throws IOException {
        node.configure("""
            {"Kind": "mesh", "Peering": {"PeerThroughMeshGateways": true}}
            """);
        node.put("/v1/agent/service/register", """
            {"Kind": "mesh-gateway", "Name": "%s", "Address": "127.0.0.1", "Port": %d}\
            """.formatted(name, mesh.freePort()));
        node.put("/v1/acl/policy", """
            {"Name": "gateway", "Rules": "mesh = \\"write\\" peering = \\"read\\""}\
            """);
        startEnvoy(node, name, name, "{\"Name\": \"gateway\"}");
    }

    private void startSidecar(Node node, String service, int port, String upstreams) throws IOException {
        mesh.register(node, service, port, upstreams);
        startEnvoy(node, service + "-sidecar-proxy", service, "");
    }

    /** Starts a proxy whose token has only a service identity and the given policies. */
    private void startEnvoy(Node node, String proxyId, String identity, String policies) throws IOException {
        String token =
                UUID.nameUUIDFromBytes(proxyId.getBytes(StandardCharsets.UTF_8)).toString();
        node.put("/v1/acl/token", """
            {"SecretID": "%s", "ServiceIdentities": [{"ServiceName": "%s"}], "Policies": [%s]}\
            """.formatted(token, identity, policies));
        mesh.startEnvoy(node, "-proxy-id=" + proxyId, "-token=" + token);
    }
}
