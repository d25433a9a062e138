package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.printed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.xds.EnvoyBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice of {@code connect explain}. */
@Tag("slow")
@Tag("soak")
final class MeshRemediesTest extends RemedyScenarios {
    private final List<Envoy> proxies = new ArrayList<>();

    @AfterEach
    void stopProxies() {
        proxies.forEach(Envoy::close);
    }

    @Test
    void localConnection() throws Exception {
        doctor.prepare("services", "register", "-name=web", "-port=2");
        String sidecar = find("Add (connect .+) to the registration of web", explanation("api", "no sidecar proxy"));
        register(doctor, "name = \"web\"\nport = 2\n" + sidecar);
        register(doctor, "name = \"api\"\nport = 1\n" + sidecar);

        String upstream = find("Add (upstreams .+) to the proxy block", explanation("api", "has no upstream"));
        register(doctor, """
            name = "web"
            port = 2
            connect { sidecar_service { proxy { %s } } }
            """.formatted(upstream.replace("PORT", "3")));
        explanation("api", "web reaches api at 127.0.0.1:3");

        doctor.follow(explanation("api", "is denied"), "intention create").assertSuccess();
        explanation("api", "web => api is allowed");
        assertThat(doctor.prepare("intention", "check", "web", "api")).isEqualTo("Allowed");

        Path root = Certificates.ca(directory, 20, "spiffe://test.consul");
        String shortLived = "{\"RootCert\": \"%s\", \"PrivateKey\": \"%s\"}"
                .formatted(Files.readString(root), Files.readString(Certificates.keyOf(root)))
                .replace("\n", "\\n");
        doctor.prepare("connect", "ca", "set-config", "-config-file=" + caFile(shortLived));
        doctor.follow(explanation("api", "The CA root expires"), "connect ca", caFile("{}"))
                .assertSuccess();
        explanation("api", "The CA root is valid");

        doctor.prepare("connect", "ca", "set-config", "-config-file=" + caFile(shortLived));
        s1.setClockError(Duration.ofDays(21));
        doctor.follow(explanation("api", "The CA root expired"), "connect ca", caFile("{}"))
                .assertSuccess();
        explanation("api", "The CA root is valid");
    }

    private Path caFile(String config) throws IOException {
        return Files.writeString(
                directory.resolve("ca.json"), "{\"Provider\": \"consul\", \"Config\": " + config + "}");
    }

    /** The peer's service is its agent's HTTP API, so that a request can show that the connection works. */
    @Test
    void connectionToAPeer() throws Exception {
        EnvoyBinary.path();
        List<Integer> ports = Ports.free(3);
        withGrpc(s1).start();
        Node peer = withGrpc(node("east")).configure("role", "datacenter = \"east\"");
        Doctor east = peer.init().start().doctor();
        register(doctor, """
            name = "web"
            port = %d
            connect { sidecar_service {
              port = %d
              proxy { upstreams {
                destination_name = "db", destination_peer = "east", local_bind_port = %d
                mesh_gateway { mode = "local" }
              } }
            } }
            """.formatted(s1.port("http"), ports.get(0), ports.get(1)));

        // This cluster accepted the old peering, and would dial the new one.
        String accepted = doctor.prepare("peering", "generate-token", "-name=east");
        east.prepare("peering", "establish", "-name=west", "-peering-token=" + accepted);
        explanation("db", "The peering east is active");
        east.prepare("peering", "delete", "-name=west");
        String terminated = explanation("db", "The peering east is terminated");
        doctor.follow(terminated, "peering delete").assertSuccess();
        String absent = explanation("db", "There is no peering named east");
        String token = east.prepare("peering", "generate-token", "-name=west");
        assertThat(printed(terminated, "peering establish")).isEqualTo(printed(absent, "peering establish"));
        doctor.follow(absent, "peering establish", token).assertSuccess();
        explanation("db", "The peering east is active");

        String gateway = printed(explanation("db", "There are no mesh gateways in dc1"), "connect envoy -gateway");
        // The default port may be in use on this machine.
        startEnvoy(doctor, gateway + " -address=127.0.0.1:" + Ports.free());
        explanation("db", "Healthy mesh gateways in dc1: 1 of 1");

        explanation("db", "add db to the exported-services entry, give it a sidecar and start a mesh gateway");
        write(peer, """
            {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "db", "Consumers": [{"Peer": "west"}]}]}
            """);
        register(east, """
            name = "db"
            port = %d
            connect { sidecar_service { port = %d } }
            """.formatted(peer.port("http"), ports.get(2)));
        startEnvoy(east, "connect envoy -sidecar-for=db");
        startEnvoy(east, gateway + " -address=127.0.0.1:" + Ports.free());

        explanation("db", "allow the source web, with Peer set to its name for this cluster");
        write(peer, """
            {"Kind": "service-intentions", "Name": "db", "Sources": [{"Name": "web", "Peer": "west", "Action": "allow"}]}
            """);
        startEnvoy(doctor, printed(explanation("db", "start Envoy on s1"), "connect envoy -proxy-id"));

        explanation("db", "No broken link was found");
        Doctor throughTheMesh = new Doctor(Map.of("CONSUL_HTTP_ADDR", "127.0.0.1:" + ports.get(1)));
        assertThat(throughTheMesh.prepare("catalog", "datacenters")).isEqualTo("east");
    }

    private static Node withGrpc(Node node) throws IOException {
        return node.configure("grpc", "ports { grpc_tls = %d }".formatted(node.port("grpc_tls")));
    }

    private void startEnvoy(Doctor agent, String command) throws IOException {
        String arguments = command + " -bootstrap -admin-bind=127.0.0.1:" + Ports.free();
        proxies.add(Envoy.start(directory, agent.run(arguments.split(" ")).assertSuccess()));
    }

    private void register(Doctor agent, String service) throws IOException {
        Path file = Files.writeString(directory.resolve("service.hcl"), "service {\n" + service + "\n}");
        agent.prepare("services", "register", file.toString());
    }

    private static void write(Node node, String entry) {
        assertThat(node.put("/v1/config", entry)).isEqualTo(200);
    }

    /** Waits until the explanation of a connection from {@code web} contains a text, and returns all of it. */
    private String explanation(String destination, String text) {
        return doctor.awaitOutput(text, "connect", "explain", "web", destination);
    }
}
