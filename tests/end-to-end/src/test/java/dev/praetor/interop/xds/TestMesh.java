package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** The agents, Envoy processes and application of a traffic test. Closing it stops them. Owned by the test thread. */
final class TestMesh implements AutoCloseable {

    private final Path directory;
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private final Queue<Integer> ports = new ArrayDeque<>(Ports.free(24));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** An agent that serves xDS. */
    record Node(TestAgent agent, String executable, int grpcPort) {

        /** Retries until the request succeeds. */
        void put(String path, String body) {
            eventually(() -> {
                HttpResponse<String> response = agent.put(path, body);
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            });
        }

        /** Writes one config entry per line. */
        void configure(String entries) {
            entries.lines().forEach(entry -> put("/v1/config", entry));
        }
    }

    TestMesh(Path directory) {
        this.directory = directory;
    }

    /** Returns the executable of a real Consul, or skips the test. */
    static String consul() {
        RealConsul consul = RealConsul.require();
        assumeTrue(consul.minorRelease() >= 21, "an earlier Consul does not support this Envoy");
        return consul.executable();
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(assertion);
    }

    int freePort() {
        return ports.remove();
    }

    /** Starts an agent and returns at once. Skips the test if there is no Envoy. */
    Node startAgent(String executable, String name, String... flags) {
        return startAgent(executable, name, freePort(), flags);
    }

    Node startAgent(String executable, String name, int grpcPort, String... flags) {
        EnvoyBinary.path();
        List<String> all = new ArrayList<>(
                List.of("-node=" + name, "-data-dir=" + directory.resolve(name), "-grpc-port=" + grpcPort));
        all.addAll(List.of(flags));
        TestAgent agent = TestAgent.launch(executable, directory, all);
        cleanup.push(agent::close);
        return new Node(agent, executable, grpcPort);
    }

    /** Registers a service and its sidecar, whose ID is {@code <service>-sidecar-proxy}. */
    void register(Node node, String service, int port, String upstreams) {
        node.put("/v1/agent/service/register", """
            {"Name": "%s", "Port": %d}\
            """.formatted(service, port));
        node.put("/v1/agent/service/register", """
            {"Kind": "connect-proxy", "Name": "%s-sidecar-proxy", "Address": "127.0.0.1", "Port": %d,
             "Proxy": {"DestinationServiceName": "%s", "LocalServicePort": %d, "Upstreams": [%s]}}
            """.formatted(service, freePort(), service, port, upstreams));
    }

    /** Starts Envoy with the bootstrap configuration that {@code connect envoy} prints for the flags. */
    Process startEnvoy(Node node, String... flags) throws IOException {
        return startEnvoy(node, freePort(), flags);
    }

    Process startEnvoy(Node node, int adminPort, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                node.executable(),
                "connect",
                "envoy",
                "-bootstrap",
                "-grpc-addr=127.0.0.1:" + node.grpcPort(),
                "-admin-bind=127.0.0.1:" + adminPort));
        command.addAll(List.of(flags));
        Path bootstrap = directory.resolve("envoy-" + adminPort + ".json");
        Files.writeString(
                bootstrap, ExternalProgram.run(directory, node.agent().environment(), command.toArray(String[]::new)));
        Process process = new ProcessBuilder(
                        EnvoyBinary.path(),
                        "-c",
                        bootstrap.toString(),
                        "--disable-hot-restart",
                        "--concurrency",
                        "1",
                        "--drain-time-s",
                        "1",
                        "--drain-strategy",
                        "immediate")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("envoy-" + adminPort + ".log").toFile())
                .start();
        cleanup.push(() -> stop(process));
        return process;
    }

    /** Starts consul-dataplane, which starts Envoy. */
    Process startDataplane(String executable, Node node, int adminPort, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                executable,
                "-addresses=127.0.0.1",
                "-grpc-port=" + node.grpcPort(),
                "-tls-disabled",
                "-envoy-executable-path=" + EnvoyBinary.path(),
                "-envoy-concurrency=1",
                "-envoy-drain-time-seconds=1",
                "-envoy-admin-bind-port=" + adminPort,
                "-graceful-addr=127.0.0.1",
                "-graceful-port=" + freePort()));
        command.addAll(List.of(flags));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        directory.resolve("dataplane-" + adminPort + ".log").toFile())
                .start();
        cleanup.push(() -> {
            List<ProcessHandle> envoy = process.descendants().toList();
            stop(process);
            envoy.forEach(ProcessHandle::destroyForcibly);
        });
        return process;
    }

    void startBuiltInProxy(Node node, String proxyId) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(node.executable(), "connect", "proxy", "-proxy-id=" + proxyId)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(proxyId + ".log").toFile());
        builder.environment().putAll(node.agent().environment());
        Process process = builder.start();
        cleanup.push(() -> stop(process));
    }

    /** Establishes a peering. Each name is the one that the other cluster uses. */
    static void peer(Node acceptor, String acceptorName, Node dialer, String dialerName) {
        eventually(() -> {
            HttpResponse<String> token =
                    acceptor.agent().post("/v1/peering/token", "{\"PeerName\": \"" + dialerName + "\"}");
            assertThat(token.statusCode()).as(token.body()).isEqualTo(200);
            String request = token.body().replaceFirst("\\{", "{\"PeerName\": \"" + acceptorName + "\",");
            HttpResponse<String> established = dialer.agent().post("/v1/peering/establish", request);
            assertThat(established.statusCode()).as(established.body()).isEqualTo(200);
        });
    }

    static void stop(Process envoy) {
        envoy.destroyForcibly().onExit().join();
    }

    /** Starts an HTTP server that responds with 200 and the path in {@code X-Path}, and returns its port. */
    int startApplication() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders()
                        .set("X-Path", exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        cleanup.push(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    /** Starts a TCP server that sends a status line without waiting for a request, and returns its port. */
    int startFeed() throws IOException {
        ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        // The interrupt closes the channel.
        cleanup.push(Thread.ofVirtual().start(() -> feed(server))::interrupt);
        return server.socket().getLocalPort();
    }

    private static void feed(ServerSocketChannel server) {
        while (server.isOpen()) {
            try (SocketChannel connection = server.accept()) {
                connection.write(StandardCharsets.US_ASCII.encode("HTTP/1.1 200"));
            } catch (IOException closed) {
                // A proxy closes its connection when it denies the caller.
            }
        }
    }

    HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(10))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    void awaitStatus(int port, String path, int status) {
        eventually(() -> assertThat(get(port, path).statusCode()).isEqualTo(status));
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
        http.shutdownNow();
    }
}
