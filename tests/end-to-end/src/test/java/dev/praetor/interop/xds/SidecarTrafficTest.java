package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends requests through two Envoy sidecars while the control plane fails around them: three servers and a client agent
 * with ACLs. Needs {@code ENVOY_BINARY}, or {@code envoy} on the {@code PATH}.
 */
@Tag("slow")
final class SidecarTrafficTest {

    private static final String ROOT = "11111111-1111-1111-1111-111111111111";
    private static final String WEB = "22222222-2222-2222-2222-222222222222";
    private static final String BACKEND = "33333333-3333-3333-3333-333333333333";

    @TempDir
    private Path directory;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Queue<Integer> ports = new ArrayDeque<>(Ports.free(10));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int upstreamPort = ports.remove();
    private final AtomicInteger sent = new AtomicInteger();
    private final Queue<String> lost = new ConcurrentLinkedQueue<>();

    /** The client certificate that the backend saw last. */
    private volatile String callerCertificate = "";

    private record Node(TestAgent agent, int grpcPort) {}

    @AfterEach
    void stop() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
        http.shutdownNow();
    }

    @Test
    void losesNoRequestWhileTheLeaderDiesAnAgentRestartsAndTheRootRotates() throws IOException {
        String envoy = EnvoyBinary.path();
        List<Node> servers = startServers();
        Node leader = Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(
                        () -> servers.stream()
                                .filter(SidecarTrafficTest::isLeader)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        Node backend = servers.stream()
                .filter(server -> !server.equals(leader))
                .findFirst()
                .orElseThrow();
        int clientGrpcPort = ports.remove();
        String[] clientFlags = {
            "-serf-lan-port=" + ports.remove(), "-retry-join=" + backend.agent().lanAddress()
        };
        Node web = launch("client", clientGrpcPort, clientFlags);
        configure(backend);
        register(backend, "backend", BACKEND, startApplication(), "");
        register(web, "web", WEB, 1, "{\"DestinationName\": \"backend\", \"LocalBindPort\": " + upstreamPort + "}");
        startEnvoy(envoy, backend, "backend", BACKEND);
        startEnvoy(envoy, web, "web", WEB);
        eventually(() -> assertThat(request("/").statusCode()).isEqualTo(200));

        ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
        resources.push(load);
        var _ = load.scheduleWithFixedDelay(this::sendOne, 0, 20, TimeUnit.MILLISECONDS);

        leader.agent().kill();
        assertUpdatesArrive(backend, "after-election");

        web.agent().kill();
        Node restarted = launch("client", clientGrpcPort, clientFlags);
        assertUpdatesArrive(backend, "after-restart");
        awaitSynced(restarted);

        String oldCaller = callerCertificate;
        String oldBackend = leafOfBackend(backend);
        put(backend, "/v1/connect/ca/configuration", ROOT, """
            {"Provider": "consul", "Config": {"PrivateKeyType": "ec", "PrivateKeyBits": 384}}
            """);
        eventually(() -> assertThat(callerCertificate).isNotEqualTo(oldCaller));
        eventually(() -> assertThat(leafOfBackend(backend)).contains("CertPEM").isNotEqualTo(oldBackend));
        assertUpdatesArrive(backend, "after-rotation");
        awaitSynced(backend);
        awaitSynced(restarted);

        load.close();
        assertThat(lost).as("lost requests out of %s", sent).isEmpty();
    }

    /** The agent cannot build the listener for the first extension, and Envoy rejects it for the second. */
    @Test
    void revokesAnIntentionWhileARequiredExtensionFails() throws IOException {
        String envoy = EnvoyBinary.path();
        Node node = launch("dev", ports.remove(), "-dev");
        configure(node);
        register(node, "backend", BACKEND, startApplication(), "");
        register(node, "web", WEB, 1, "{\"DestinationName\": \"backend\", \"LocalBindPort\": " + upstreamPort + "}");
        startEnvoy(envoy, node, "backend", BACKEND, "--drain-time-s", "1");
        startEnvoy(envoy, node, "web", WEB);
        String defaults = "{\"Kind\": \"service-defaults\", \"Name\": \"backend\", \"EnvoyExtensions\": [%s]}";
        String intention = """
            {"Kind": "service-intentions", "Name": "backend", "Sources": [{"Name": "web", "Action": "%s"}]}
            """;
        assertThat(node.agent()
                        .put("/v1/config?token=" + ROOT, defaults.formatted("{\"Name\": \"builtin/lua\"}"))
                        .body())
                .contains("Arguments.Script: a value is required");

        Map<String, String> failures = Map.of("degraded", """
            {"Name": "builtin/ext-authz", "Required": true,
             "Arguments": {"Config": {"GrpcService": {"Target": {"Service": {"Name": "absent"}}}}}}
            """, "rejected", """
            {"Name": "builtin/lua", "Required": true, "Arguments": {"Listener": "inbound", "Script": "not lua"}}
            """);
        failures.forEach((state, extension) -> {
            put(node, "/v1/config", ROOT, intention.formatted("allow"));
            eventually(() -> assertThat(request("/").statusCode()).isEqualTo(200));
            put(node, "/v1/config", ROOT, defaults.formatted(extension));
            eventually(
                    () -> assertThat(get(node, "/v1/praetor/connect/proxies")).contains('"' + state + '"'));
            eventually(() -> assertThat(request("/").statusCode()).isEqualTo(200));
            put(node, "/v1/config", ROOT, intention.formatted("deny"));
            eventually(() -> assertThat(request("/").statusCode()).isEqualTo(503));
            put(node, "/v1/config", ROOT, defaults.formatted(""));
            eventually(() -> assertThat(request("/").statusCode()).isEqualTo(403));
        });
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(assertion);
    }

    private Node launch(String name, int grpcPort, String... more) {
        List<String> flags = new ArrayList<>(List.of(
                "-node=" + name,
                "-data-dir=" + directory.resolve(name),
                "-grpc-port=" + grpcPort,
                "-hcl=acl { enabled = true default_policy = \"deny\" tokens { initial_management = \"%s\" agent = \"%s\" } }"
                        .formatted(ROOT, ROOT)));
        flags.addAll(List.of(more));
        TestAgent agent = TestAgent.launch(Executable.path(), directory, flags);
        resources.push(agent);
        return new Node(agent, grpcPort);
    }

    private List<Node> startServers() {
        Node first = launch("s1", ports.remove(), "-server", "-bootstrap-expect=3");
        String[] flags = {
            "-server", "-bootstrap-expect=3", "-retry-join=" + first.agent().lanAddress(), "-retry-interval=1s"
        };
        List<Node> servers = List.of(first, launch("s2", ports.remove(), flags), launch("s3", ports.remove(), flags));
        eventually(() -> assertThat(get(first, "/v1/operator/autopilot/health")).contains("\"FailureTolerance\":1"));
        return servers;
    }

    private static boolean isLeader(Node server) {
        return get(server, "/v1/agent/self").contains("\"leader\":\"true\"");
    }

    private static String get(Node node, String path) {
        return node.agent().get(path + "?token=" + ROOT).body();
    }

    /** Retries until the cluster has a leader. */
    private static void put(Node node, String path, String token, String body) {
        eventually(() -> {
            HttpResponse<String> response = node.agent().put(path + "?token=" + token, body);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        });
    }

    private static void configure(Node node) {
        Map.of("web", WEB, "backend", BACKEND)
                .forEach((service, secret) -> put(node, "/v1/acl/token", ROOT, """
                    {"SecretID": "%s", "ServiceIdentities": [{"ServiceName": "%s"}]}
                    """.formatted(secret, service)));
        put(node, "/v1/config", ROOT, """
            {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
            """);
        put(node, "/v1/config", ROOT, """
            {"Kind": "service-intentions", "Name": "backend", "Sources": [{"Name": "web", "Action": "allow"}]}
            """);
    }

    private void register(Node node, String service, String token, int port, String upstreams) {
        put(node, "/v1/agent/service/register", token, """
            {"Name": "%s", "Port": %d, "Address": "127.0.0.1", "Connect": {"SidecarService": {
              "Port": %d, "Check": {"TTL": "1h", "Status": "passing"}, "Proxy": {"Upstreams": [%s]}}}}
            """.formatted(service, port, ports.remove(), upstreams));
    }

    /** Starts a server that responds with the request's path. */
    private int startApplication() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                callerCertificate = String.valueOf(exchange.getRequestHeaders().getFirst("x-forwarded-client-cert"));
                exchange.getResponseHeaders()
                        .set("x-path", exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        resources.push(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private void startEnvoy(String envoy, Node node, String service, String token, String... options)
            throws IOException {
        Path bootstrap = directory.resolve(service + ".json");
        Files.writeString(
                bootstrap,
                ExternalProgram.run(
                        directory,
                        node.agent().environment(),
                        Executable.path(),
                        "connect",
                        "envoy",
                        "-bootstrap",
                        "-sidecar-for=" + service,
                        "-token=" + token,
                        "-grpc-addr=127.0.0.1:" + node.grpcPort(),
                        "-admin-bind=127.0.0.1:" + ports.remove()));
        List<String> command = new ArrayList<>(
                List.of(envoy, "-c", bootstrap.toString(), "--disable-hot-restart", "--concurrency", "1"));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(service + ".log").toFile())
                .start();
        resources.push(() -> process.destroyForcibly().waitFor());
    }

    private HttpResponse<String> request(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + upstreamPort + path))
                        .timeout(Duration.ofSeconds(30))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void sendOne() {
        int number = sent.incrementAndGet();
        try {
            HttpResponse<String> response = request("/");
            if (response.statusCode() != 200) {
                lost.add(number + ": " + response.statusCode() + " " + response.body());
            }
        } catch (IOException | InterruptedException e) {
            lost.add(number + ": " + e);
        }
    }

    /** Changes a route, and waits for it and for more requests to pass. */
    private void assertUpdatesArrive(Node node, String marker) {
        put(node, "/v1/config", ROOT, """
            {"Kind": "service-router", "Name": "backend",
             "Routes": [{"Match": {"HTTP": {"PathExact": "/marker"}}, "Destination": {"PrefixRewrite": "/%s"}}]}
            """.formatted(marker));
        eventually(() ->
                assertThat(request("/marker").headers().firstValue("x-path")).contains("/" + marker));
        int before = sent.get();
        eventually(() -> assertThat(sent).hasValueGreaterThan(before + 20));
    }

    private static void awaitSynced(Node node) {
        eventually(() -> assertThat(get(node, "/v1/praetor/connect/proxies")).contains("\"synced\""));
    }

    private static String leafOfBackend(Node node) {
        return get(node, "/v1/agent/connect/ca/leaf/backend");
    }
}
