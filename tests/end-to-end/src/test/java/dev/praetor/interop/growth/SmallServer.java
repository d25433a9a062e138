package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.HttpsPort;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.Method;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;

/**
 * A durable server process with a 128 MB heap, which exits when the heap is full. Owned by the test thread; others may
 * send HTTP requests.
 */
final class SmallServer implements AutoCloseable {

    /** Only detects a server that hangs. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final List<Integer> ports = Ports.free(3);
    private final Loops loops = Loops.create(1);
    private final HttpsPort https = new HttpsPort();
    private final HttpClient http;
    private ConnectionPool pool;
    private volatile TestAgent agent;

    /** @param error empty if the request was served */
    record Response(Bytes body, String error) {}

    SmallServer(Path directory) {
        this(directory, HttpClient.Version.HTTP_1_1);
    }

    /** @param version for all HTTP requests. Over HTTP/2 they share one connection, as a Go program's do */
    SmallServer(Path directory, HttpClient.Version version) {
        this.directory = directory;
        http = https.newClient(version);
        agent = start();
        pool = new ConnectionPool(new Dialer(loops, TransportSecurity.PLAIN), PoolSettings.CLIENT);
    }

    private TestAgent start() {
        String settings = """
            ports { server = %d grpc = %d grpc_tls = %d }
            connect { enabled = true }
            agentless { agent_api = true external_nodes = true check_cidrs = ["127.0.0.1/32"] }
            acl { enabled = true default_policy = "deny" tokens { initial_management = "%4$s" default = "%4$s" } }
            """.formatted(ports.get(0), ports.get(1), ports.get(2), DefaultDenyAgents.ROOT);
        return TestAgent.withHeap(
                "128m",
                directory,
                List.of(
                        "-server",
                        "-bootstrap",
                        "-data-dir",
                        directory.resolve("data").toString(),
                        "-hcl",
                        settings,
                        "-hcl",
                        usesHttps() ? https.configure(directory) : "ports { https = -1 }"));
    }

    private boolean usesHttps() {
        return http.version() == HttpClient.Version.HTTP_2;
    }

    /** Kills the server, so that it has to replay its log. */
    void restart() {
        pool.close();
        agent.kill();
        agent = start();
        pool = new ConnectionPool(new Dialer(loops, TransportSecurity.PLAIN), PoolSettings.CLIENT);
    }

    int grpcPort() {
        return ports.get(1);
    }

    int rpcPort() {
        return ports.get(0);
    }

    /** Sends an RPC request without waiting for the response. */
    @SuppressWarnings("unchecked") // requests are built from the type of the method's codec
    <Q> CompletableFuture<Outcome<byte[]>> begin(Method<Q, ?> method, Object request) {
        ServerAddress address = new ServerAddress(
                "dc1", "interop", new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(0)), false);
        CompletableFuture<Outcome<byte[]>> outcome = new CompletableFuture<>();
        pool.call(address, method.name(), MsgpackWriter.encode((Q) request, method.requestCodec()), TIMEOUT)
                .whenDone(outcome::complete);
        return outcome;
    }

    /** Fails the test unless the server responds, with a result or an error. */
    Response call(Method<?, ?> method, Object request) {
        return switch (begin(method, request).join()) {
            case Outcome.Success<byte[]>(byte[] body) -> new Response(Bytes.wrap(body), "");
            // The client sends enrollment methods only over TLS, which this server lacks.
            case Outcome.Failure<byte[]>(CallFailedException cause)
            when !(cause.getCause() instanceof SSLException) ->
                throw new AssertionError("no response to " + method.name(), cause);
            case Outcome.Failure<byte[]>(Throwable cause) ->
                new Response(Bytes.EMPTY, String.valueOf(cause.getMessage()));
        };
    }

    HttpResponse<byte[]> send(String method, String path, byte[] body) {
        HttpRequest request = request(path)
                .timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        HttpResponse<byte[]> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()).join();
        assertThat(response.version()).isEqualTo(http.version());
        return response;
    }

    /** Sends a GET request with a header of the given length, without waiting. Canceling the result aborts it. */
    CompletableFuture<HttpResponse<String>> beginGet(String path, int padding) {
        return http.sendAsync(
                request(path).header("X-Padding", "x".repeat(padding)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create((usesHttps() ? https.url() : agent.url()) + path));
    }

    /** Sends an HTTP request that must succeed. */
    byte[] http(String method, String path, byte[] body) {
        HttpResponse<byte[]> response = send(method, path, body);
        assertThat(response.statusCode())
                .as(() -> path + ": " + new String(response.body(), StandardCharsets.UTF_8))
                .isEqualTo(200);
        return response.body();
    }

    String get(String path) {
        return new String(http("GET", path, new byte[0]), StandardCharsets.UTF_8);
    }

    String put(String path, String body) {
        return new String(http("PUT", path, body.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    String endOfLog() {
        String log = agent.log();
        return log.substring(Math.max(0, log.length() - 400));
    }

    @Override
    public void close() {
        agent.close();
        pool.close();
        loops.close();
        http.close();
    }
}
