package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Federates two datacenters through real mesh gateways, and sends RPCs and mesh traffic in both directions. */
@Tag("slow")
@Tag("soak")
final class FederationTrafficTest {

    private static final String LOOPBACK =
            "{{ GetAllInterfaces | include `flags` `loopback` | include `type` `IPv4` | limit 1 | attr `address` }}";

    private final Path directory;
    private final TestMesh mesh;
    private final List<Node> servers = new ArrayList<>();
    private final List<Process> gateways = new ArrayList<>();
    private final List<Integer> upstreamPorts = new ArrayList<>();
    private final int movedPort;

    FederationTrafficTest(@TempDir Path directory) {
        this.directory = directory;
        mesh = new TestMesh(directory);
        movedPort = mesh.freePort();
    }

    @AfterEach
    void stop() {
        mesh.close();
    }

    @Test
    void betweenPraetorDatacentersWhoseGatewaysMove() throws IOException {
        federate(Executable.path(), Executable.path());

        gateways.forEach(TestMesh::stop);
        startGateway(servers.getFirst(), movedPort);
        startGateway(servers.getLast(), mesh.freePort());

        assertConnected("moved");
    }

    @Tag("consul")
    @Test
    void withAConsulPrimary() throws IOException {
        federate(TestMesh.consul(), Executable.path());
    }

    @Tag("consul")
    @Test
    void withAConsulSecondary() throws IOException {
        federate(Executable.path(), TestMesh.consul());
    }

    private void federate(String primary, String secondary) throws IOException {
        tls("ca", "create");
        int firstPort = mesh.freePort();
        startGateway(startServer(primary, "dc1", ""), firstPort);
        // The second address stands for a DNS name that follows the gateway.
        String addresses = "primary_gateways = [\"%s:%d\", \"127.0.0.1:%d\"]".formatted(LOOPBACK, firstPort, movedPort);
        startGateway(startServer(secondary, "dc2", addresses), mesh.freePort());
        // A Consul sidecar that is registered before its datacenter has a CA keeps an empty trust domain.
        for (Node server : servers) {
            TestMesh.eventually(
                    () -> assertThat(server.agent().get("/v1/connect/ca/roots").body())
                            .contains("BEGIN CERTIFICATE"));
        }
        assertRpcs("joined");
        int application = mesh.startApplication();
        for (int position = 0; position < 2; position++) {
            upstreamPorts.add(mesh.freePort());
            mesh.register(
                    servers.get(position), "web", application, """
                        {"DestinationName": "web", "Datacenter": "dc%d", "LocalBindPort": %d, "MeshGateway": {"Mode": "local"}}\
                        """.formatted(2 - position, upstreamPorts.getLast()));
            mesh.startEnvoy(servers.get(position), "-proxy-id=web-sidecar-proxy");
        }
        assertConnected("first");
    }

    private Node startServer(String executable, String datacenter, String extra) {
        String node = "s-" + datacenter;
        tls("cert", "create", "-server", "-dc", datacenter, "-node", node);
        servers.add(
                mesh.startAgent(executable, node, "-server", "-bootstrap", "-datacenter=" + datacenter, """
                    -hcl=primary_datacenter = "dc1"
                    retry_interval_wan = "1s"
                    connect { enable_mesh_gateway_wan_federation = true }
                    tls {
                      internal_rpc {
                        ca_file = "%1$s/consul-agent-ca.pem"
                        cert_file = "%1$s/%2$s-server-consul-0.pem"
                        key_file = "%1$s/%2$s-server-consul-0-key.pem"
                        verify_outgoing = true
                        verify_server_hostname = true
                      }
                    }
                    %3$s
                    """.formatted(
                                directory, datacenter, extra)));
        return servers.getLast();
    }

    private void startGateway(Node server, int port) throws IOException {
        server.put("/v1/agent/service/register", """
            {"Kind": "mesh-gateway", "Name": "gateway", "Address": "127.0.0.1", "Port": %d,
             "Meta": {"consul-wan-federation": "1"}}
            """.formatted(port));
        gateways.add(mesh.startEnvoy(server, "-proxy-id=gateway"));
    }

    private void assertConnected(String value) {
        assertRpcs(value);
        upstreamPorts.forEach(port -> mesh.awaitStatus(port, "/", 200));
    }

    private void assertRpcs(String value) {
        for (int position = 0; position < 2; position++) {
            servers.get(position).put("/v1/kv/key?dc=dc" + (2 - position), value);
            assertThat(servers.get(1 - position).agent().get("/v1/kv/key?raw").body())
                    .isEqualTo(value);
        }
    }

    private void tls(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Executable.path(), "tls"));
        command.addAll(List.of(arguments));
        ExternalProgram.run(directory, Map.of(), command.toArray(String[]::new));
    }
}
