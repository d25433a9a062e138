package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.PatroniNode;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.xds.EnvoyBinary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Vault, Patroni, Envoy and other users of a datacenter. Owned by the test thread; requests are thread-safe. */
final class Applications implements AutoCloseable {
    private final Path directory;
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    Applications(Path directory) {
        this.directory = directory;
    }

    record Vaults(List<Integer> ports, String rootToken) {}

    /** Starts an unsealed Vault server for each agent's HTTP address. The first is active. */
    Vaults startVaults(List<String> agents) throws IOException {
        List<Integer> started = new ArrayList<>();
        String unsealKey = "";
        String rootToken = "";
        for (String agent : agents) {
            List<Integer> ports = Ports.free(2);
            int port = ports.getFirst();
            Path config = Files.writeString(directory.resolve("vault-" + port + ".hcl"), """
                disable_mlock = true
                disable_cache = true
                api_addr = "http://127.0.0.1:%1$d"
                cluster_addr = "https://127.0.0.1:%2$d"
                listener "tcp" { address = "127.0.0.1:%1$d", cluster_address = "127.0.0.1:%2$d", tls_disable = true }
                storage "consul" { address = "%3$s", token = "%4$s" }
                """.formatted(
                            port, ports.getLast(), agent, Machine.TOKEN));
            start("vault-" + port, List.of(vault(), "server", "-config=" + config));
            eventually(() -> expect(200, port, "/v1/sys/seal-status"));
            if (started.isEmpty()) {
                String keys = send("PUT", port, "/v1/sys/init", "{\"secret_shares\": 1, \"secret_threshold\": 1}")
                        .body();
                unsealKey = new ObjectMapper().readTree(keys).at("/keys/0").asText();
                rootToken = Machine.field(keys, "root_token");
            }
            send("PUT", port, "/v1/sys/unseal", "{\"key\": \"" + unsealKey + "\"}");
            eventually(() -> expect(started.isEmpty() ? 200 : 429, port, "/v1/sys/health"));
            started.add(port);
        }
        return new Vaults(started, rootToken);
    }

    /** Starts an in-memory Vault whose root token is {@link Machine#TOKEN}, and returns its port. */
    int startDevVault() throws IOException {
        int port = Ports.free(1).getFirst();
        start(
                "vault",
                List.of(
                        vault(),
                        "server",
                        "-dev",
                        "-dev-no-store-token",
                        "-dev-root-token-id=" + Machine.TOKEN,
                        "-dev-listen-address=127.0.0.1:" + port));
        eventually(() -> expect(200, port, "/v1/sys/health"));
        return port;
    }

    private static String vault() {
        return Prerequisites.variable("VAULT_BINARY");
    }

    /** Starts a member of the Patroni cluster {@code db}, with the default timeouts, and returns its API port. */
    int startPatroni(String agent, String role) throws IOException {
        List<Integer> ports = Ports.free(2);
        String settings = """
            scope: db
            consul: {host: "%s", token: "%s", register_service: true}
            """.formatted(agent, Machine.TOKEN);
        // A replica watches the leader key only if at least a second of its loop remains.
        stopOnClose(
                new PatroniNode(role, ports.getFirst(), ports.getLast()).start(directory, settings, "{loop_wait: 4}"));
        eventually(() -> expect(200, ports.getLast(), "/" + role));
        return ports.getLast();
    }

    /** Starts the HTTP service {@code api} behind a sidecar. */
    void startApi(Machine agent) throws IOException {
        startSidecar(agent, "api", startBackend(), "");
    }

    /** Starts an HTTP server that responds with its port and the request's path, and returns the port. */
    int startBackend() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                // Every request then needs a new mesh connection.
                exchange.getResponseHeaders().set("Connection", "close");
                byte[] body = (server.getAddress().getPort()
                                + exchange.getRequestURI().getPath())
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        cleanup.push(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    /** Starts a sidecar that may call {@code api}, and returns its upstream port once a call succeeds. */
    int startCaller(Machine agent, String service, String... flags) throws IOException {
        int port = Ports.free(1).getFirst();
        eventually(() ->
                agent.put("/v1/connect/intentions/exact?destination=api&source=" + service, "{\"Action\": \"allow\"}"));
        startSidecar(agent, service, port, "{\"DestinationName\": \"api\", \"LocalBindPort\": " + port + "}", flags);
        eventually(() -> expect(200, port, "/"));
        return port;
    }

    private void startSidecar(Machine agent, String service, int port, String upstream, String... flags)
            throws IOException {
        List<Integer> ports = Ports.free(2);
        agent.put("/v1/agent/service/register", """
            {"Name": "%s", "Port": %d, "Connect": {"SidecarService": {"Port": %d, "Proxy": {"Upstreams": [%s]},
             "Check": {"TTL": "1h", "Status": "passing"}}}}
            """.formatted(service, port, ports.getFirst(), upstream));
        startEnvoy(
                agent,
                service,
                ports.getLast(),
                Stream.concat(Stream.of("-sidecar-for=" + service), Stream.of(flags))
                        .toArray(String[]::new));
    }

    /** Starts Envoy for a proxy that is registered on the agent, and that the flags select. */
    void startEnvoy(Machine agent, String name, int adminPort, String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "connect",
                "envoy",
                "-bootstrap",
                "-grpc-addr=" + agent.address("grpc"),
                "-admin-bind=127.0.0.1:" + adminPort));
        command.addAll(List.of(flags));
        Path bootstrap = Files.writeString(
                directory.resolve(name + ".json"),
                agent.run(command.toArray(String[]::new)).assertSuccess());
        start(
                "envoy-" + name,
                List.of(EnvoyBinary.path(), "-c", bootstrap.toString(), "--disable-hot-restart", "--concurrency", "1"));
    }

    void expect(int status, int port, String path) {
        HttpResponse<String> response = send("GET", port, path, "");
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
    }

    String get(int port, String path) {
        return call("GET", port, path, "");
    }

    /** Returns the body of a request that must succeed. The headers alternate between names and values. */
    String call(String method, int port, String path, String body, String... headers) {
        HttpResponse<String> response = send(method, port, path, body, headers);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 299);
        return response.body();
    }

    private HttpResponse<String> send(String method, int port, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(30))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    /** Returns the working directory of all programs. */
    Path directory() {
        return directory;
    }

    /** Writes a file in the working directory. */
    void write(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    /** Starts a program, whose output goes to {@code NAME.log}. */
    void start(String name, List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        onClose(() -> process.destroyForcibly().onExit().join());
    }

    void onClose(Runnable action) {
        cleanup.push(action);
    }

    private void stopOnClose(Process process) {
        cleanup.push(() -> {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, 30, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
        });
    }

    @Override
    public void close() {
        cleanup.forEach(Runnable::run);
        http.shutdownNow();
    }
}
