package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.Doctor.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.core.ClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the Java client's advice about addresses, certificates, tokens and the agent's limits. */
@Tag("slow")
@Tag("soak")
final class JavaClientRemediesTest extends RemedyScenarios {
    private static final String ADDRESS = "CONSUL_HTTP_ADDR";
    private static final String TOKEN = "CONSUL_HTTP_TOKEN";

    /** The application's environment variables. */
    private final Map<String, String> variables = new HashMap<>();

    @Test
    void addressesAndCertificates() throws Exception {
        variables.put(TOKEN, s1.token());
        variables.put(ADDRESS, "https://127.0.0.1:" + s1.port("http"));
        assertThat(readError()).contains("Use http://, or the agent's HTTPS port");
        variables.put(ADDRESS, "http://127.0.0.1:" + s1.port("http"));
        assertCanRead();

        variables.put(ADDRESS, "https://127.0.0.1:" + s1.port("https"));
        String caVariable = find("Pass the CA of the agent's certificate .* or set (\\w+)", readError());
        variables.put(caVariable, s1.file("ca.pem").toString());
        assertCanRead();

        s1.close();
        assertThat(readError()).contains("Start an agent");
        s1.configure("listener", "addresses { https = \"0.0.0.0\" }").start();
        assertCanRead();

        // Like a load balancer's address, this one is not in the certificate.
        variables.put(ADDRESS, "https://127.0.0.9:" + s1.port("https"));
        variables.put(find("the agent's certificate names, or set (\\w+)", readError()), "server.dc1.consul");
        assertCanRead();

        Path ca = Certificates.ca(directory, 20);
        Path certificate = directory.resolve("application.pem");
        Certificates.server(certificate, ca, 20);
        s1.configure("mutual", """
            tls { https { verify_incoming = true, ca_file = "%s", cert_file = "%s", key_file = "%s" } }
            """.formatted(ca, certificate, Certificates.keyOf(certificate)))
                .start();
        variables.put(caVariable, ca.toString());
        String error = readError();
        variables.put(find("requires a client certificate .* or set (\\w+)", error), certificate.toString());
        variables.put(
                find(" and (CONSUL_\\w+)", error),
                Certificates.keyOf(certificate).toString());
        assertCanRead();
    }

    @Test
    void missingPermission() {
        variables.put(ADDRESS, "127.0.0.1:" + s1.port("http"));
        assertThat(s1.put("/v1/agent/service/register", "{\"Name\": \"web\"}")).isEqualTo(200);
        variables.put(TOKEN, createToken(doctor, "keys", "key_prefix \"\" { policy = \"read\" }"));
        try (PraetorClient client = client()) {
            assertThatThrownBy(() -> client.services().instances("web"))
                    .hasMessageContainingAll("service:read", "node:read", "Use an ACL token with the required");
        }

        variables.put(TOKEN, createToken(doctor, "web", """
            service "web" { policy = "read" }
            node_prefix "" { policy = "read" }
            """));
        try (PraetorClient client = client()) {
            eventually(() -> assertThat(client.services().instances("web")).hasSize(1));
        }
    }

    @Test
    void maintenanceThroughAnotherAgent() throws Exception {
        Node c1 = node("c1").joinAsClient(s1).start();
        c1.doctor().prepare("services", "register", "-name=web", "-id=web-1");
        variables.put(TOKEN, s1.token());
        variables.put(ADDRESS, "127.0.0.1:" + s1.port("http"));
        try (PraetorClient client = client()) {
            assertThatThrownBy(() -> client.nodes().enableMaintenance("c1", "kernel"))
                    .hasMessageContaining("Use a client with the address of that node's agent");
            assertThatThrownBy(() -> client.services().enableMaintenance("web", "deploy"))
                    .hasMessageContaining("Pass the service ID, not the name, and use the agent that it is registered");
        }

        variables.put(ADDRESS, "127.0.0.1:" + c1.port("http"));
        try (PraetorClient client = client()) {
            client.nodes().enableMaintenance("c1", "kernel");
            client.services().enableMaintenance("web-1", "deploy");
        }
        eventually(() -> assertThat(s1.get("/v1/health/node/c1").join())
                .contains("_node_maintenance", "_service_maintenance:web-1"));
    }

    @Test
    void tooManyConnections() throws Exception {
        variables.put(TOKEN, s1.token());
        variables.put(ADDRESS, "127.0.0.1:" + s1.port("http"));
        s1.configure("limit", "limits { http_max_conns_per_client = 1 }").start();
        String setting;
        try (Socket _ = otherConnection()) {
            setting = find("raise limits\\.(\\w+) of the agent", readError());
        }

        s1.configure("limit", "limits { %s = 10 }".formatted(setting)).start();
        try (Socket _ = otherConnection()) {
            assertCanRead();
        }
    }

    /** Returns once the agent has counted the connection. */
    private Socket otherConnection() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), s1.port("http"));
        socket.getOutputStream().write("GET /v1/status/peers HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString(US_ASCII).isEqualTo("HTTP/1.1 200");
        return socket;
    }

    private PraetorClient client() {
        return new ClientBuilder(variables).timeout(Duration.ofSeconds(10)).build();
    }

    private String readError() {
        try (PraetorClient client = client()) {
            PraetorException error = catchThrowableOfType(
                    PraetorException.class, () -> client.keys().get("key"));
            assertThat(error).as("the error with %s", variables.keySet()).isNotNull();
            return String.valueOf(error.getMessage());
        }
    }

    private void assertCanRead() {
        try (PraetorClient client = client()) {
            await().ignoreExceptionsInstanceOf(UnreachableException.class)
                    .untilAsserted(() -> assertThat(client.keys().get("key")).contains("kept"));
        }
    }
}
