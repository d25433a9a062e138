package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Envoy as a mesh gateway on a Consul client agent. A gateway routes by the server name in a TLS handshake, which it
 * does not take part in, so the services behind it just answer with one byte. Thread-safe.
 */
final class MeshGateway implements AutoCloseable {
    private static final int ANSWER = '!';

    /** The gateway opens a health stream for every service that its token can read. */
    private static final String RULES = """
        mesh = "write"
        peering = "read"
        agent_prefix "" { policy = "read" }
        node_prefix "" { policy = "read" }
        service "gateway" { policy = "write" }
        service_prefix "native" { policy = "read" }
        """;

    private final Machine agent;
    private final String trustDomain;
    private final List<Integer> ports = Ports.free(2);
    private final ServerSocket services = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    /** Starts the gateway, and a probe that connects through it. */
    MeshGateway(Machine agent, Applications applications, Probes probes) throws IOException {
        this.agent = agent;
        trustDomain = Machine.field(agent.get("/v1/connect/ca/roots"), "TrustDomain");
        Thread.startVirtualThread(this::serve);
        agent.put("/v1/acl/policy", """
            {"Name": "gateway", "Rules": "%s"}
            """.formatted(RULES.replace("\"", "\\\"").replace("\n", "\\n")));
        String token =
                Machine.field(agent.put("/v1/acl/token", "{\"Policies\": [{\"Name\": \"gateway\"}]}"), "SecretID");
        eventually(() -> agent.put("/v1/agent/service/register?token=" + token, """
            {"Kind": "mesh-gateway", "Name": "gateway", "Address": "127.0.0.1", "Port": %d}
            """.formatted(ports.getFirst())));
        applications.startEnvoy(
                agent, "gateway", ports.getLast(), "-gateway=mesh", "-proxy-id=gateway", "-token=" + token);
        verify("first");
        probes.add("the mesh gateway", () -> connect("native-first"));
    }

    /** Registers a new service, and waits until the gateway routes to it. */
    void verify(String stage) {
        eventually(() -> agent.put("/v1/catalog/register", """
            {"Node": "native", "Address": "127.0.0.1",
             "Service": {"Service": "native-%s", "Port": %d, "Connect": {"Native": true}}}
            """.formatted(stage, services.getLocalPort())));
        eventually(() -> connect("native-" + stage));
    }

    private void connect(String service) throws IOException, GeneralSecurityException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(service + ".default.dc1.internal." + trustDomain)));
        engine.setSSLParameters(parameters);
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.getFirst())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(hello.array(), 0, hello.position());
            assertThat(socket.getInputStream().read()).as(service).isEqualTo(ANSWER);
        }
    }

    private void serve() {
        while (!services.isClosed()) {
            try (Socket socket = services.accept()) {
                socket.getOutputStream().write(ANSWER);
                // Closing with unread input would reset the connection.
                socket.getInputStream().readAllBytes();
            } catch (IOException ignored) {
                // The caller reports a connection that failed.
            }
        }
    }

    @Override
    public void close() throws IOException {
        services.close();
    }
}
