package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Traffic through two {@code connect proxy} processes. The test with Consul's proxy needs {@code CONSUL_BINARY}. */
@Tag("slow")
final class BuiltInProxyTest {

    private final List<Integer> ports = Ports.free(3);
    private final List<Process> proxies = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopProxies() {
        proxies.forEach(Process::destroyForcibly);
    }

    @Tag("consul")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void enforcesIntentionsAndKeepsConnectionsAcrossARootRotation(boolean consulUpstream) throws Exception {
        String upstreamProxy = consulUpstream ? RealConsul.require().executable() : Executable.path();
        int upstreamPort = ports.get(0);
        try (TestAgent agent = TestAgent.dev(directory);
                ServerSocket db = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> echo(db));
            agent.put("/v1/agent/service/register", """
                {"Kind": "connect-proxy", "Name": "web-proxy", "Port": %d,
                 "Proxy": {"DestinationServiceName": "web", "DestinationServiceID": "web1", "LocalServicePort": 1,
                           "Upstreams": [{"DestinationName": "db", "LocalBindPort": %d}]}}
                """.formatted(ports.get(1), upstreamPort));
            Path log = start(Executable.path(), agent, "-sidecar-for", "web1");
            start(
                    upstreamProxy,
                    agent,
                    "-service",
                    "db",
                    "-register",
                    "-listen",
                    "127.0.0.1:" + ports.get(2),
                    "-service-addr",
                    "127.0.0.1:" + db.getLocalPort());
            await().until(() -> echoes(upstreamPort));

            try (Socket kept = new Socket("127.0.0.1", upstreamPort)) {
                assertThat(echoes(kept)).isTrue();
                agent.put("/v1/connect/ca/configuration", """
                    {"Provider": "consul", "Config": {"PrivateKeyType": "ec", "PrivateKeyBits": 384}}\
                    """);
                await().until(() -> {
                    assertThat(echoes(upstreamPort)).as(Files.readString(log)).isTrue();
                    return Files.readAllLines(log).stream()
                                    .filter(line -> line.contains("Loaded the leaf"))
                                    .count()
                            == 2;
                });
                assertThat(echoes(upstreamPort)).isTrue();
                assertThat(echoes(kept)).isTrue();
            }

            agent.put("/v1/connect/intentions/exact?source=web&destination=db", "{\"Action\": \"deny\"}");
            await().until(() -> !echoes(upstreamPort));

            proxies.getLast().destroy();
            assertThat(proxies.getLast().waitFor()).isZero();
            assertThat(agent.get("/v1/agent/services").body())
                    .contains("web-proxy")
                    .doesNotContain("db-proxy");
        }
    }

    private Path start(String executable, TestAgent agent, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(executable, "connect", "proxy", "-http-addr", agent.url()));
        command.addAll(List.of(flags));
        Path log = Files.createTempFile(directory, "proxy", ".log");
        proxies.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
        return log;
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(500));
    }

    private static boolean echoes(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return echoes(socket);
        } catch (IOException rejected) {
            return false;
        }
    }

    private static boolean echoes(Socket socket) throws IOException {
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(42);
        return socket.getInputStream().read() == 42;
    }

    private static void echo(ServerSocket server) {
        try (Socket socket = server.accept()) {
            Thread.startVirtualThread(() -> echo(server));
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException closed) {
            // The test has ended, or the proxy reset the connection.
        }
    }
}
