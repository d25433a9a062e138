package dev.praetor.interop.growth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.KvMethods;
import dev.praetor.rpc.call.Headers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fills the state and several memory pools of a server with a small heap at the same time. */
@Tag("slow")
@Tag("soak")
class FullPoolsTest {

    private static final String SHARED_LIMIT = "the part of the heap that all memory pools share";
    private static final int IDLE_CHECKS = 600;
    private static final byte[] LARGE_VALUE = new byte[500_000];

    private final List<Socket> connections = new ArrayList<>();
    private final List<CompletableFuture<HttpResponse<String>>> watches = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        watches.forEach(watch -> watch.cancel(true));
        for (Socket connection : connections) {
            connection.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void smallRequestsAndRaftWorkWhileEverythingIsFull(HttpClient.Version version, @TempDir Path directory)
            throws IOException {
        try (SmallServer server = new SmallServer(directory, version);
                RunningChecks checks = new RunningChecks(server)) {
            server.put("/v1/kv/small", "first");
            String session = server.put(
                            "/v1/session/create", "{\"Node\": \"external\", \"NodeChecks\": [], \"TTL\": \"1h\"}")
                    .split("\"", -1)[3];
            fillCheckOutputs(server);
            fillState(server);
            parkHttpRequests(server);
            sendPartialRpcRequests(server);

            // Partial requests time out, so a slow machine may have to fill their room again.
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().untilAsserted(() -> {
                assertThat(parkRpcCallsUntilRejected(server, 100_000)).contains("rate limit exceeded", SHARED_LIMIT);
                assertThat(parkRpcCallsUntilRejected(server, 5_000)).contains("rate limit exceeded", SHARED_LIMIT);
                HttpResponse<byte[]> large = server.send("PUT", "/v1/kv/large0", LARGE_VALUE);
                assertThat(large.statusCode()).isEqualTo(503);
                assertThat(new String(large.body(), UTF_8)).contains("Too many large requests at once", SHARED_LIMIT);
            });

            CompletableFuture<Outcome<byte[]>> watch =
                    server.begin(KvMethods.GET, read("small", index(server, "small")));
            assertThat(server.put("/v1/kv/small", "later")).isEqualTo("true");
            assertThat(watch.join())
                    .isInstanceOfSatisfying(
                            Outcome.Success.class,
                            response -> assertThat(new String((byte[]) response.value(), UTF_8))
                                    .contains("later"));
            assertThat(server.get("/v1/kv/small?raw&consistent")).isEqualTo("later");
            assertThat(server.http("GET", "/v1/kv/large1?raw", new byte[0])).isEqualTo(LARGE_VALUE);
            assertThat(server.put("/v1/session/renew/" + session, "")).contains(session);
            server.put("/v1/agent/check/fail/idle0?note=disk+full", "");
            assertThat(server.get("/v1/health/state/critical")).contains("idle0", "disk full");
            checks.awaitProgress();
            assertThat(watches).noneMatch(CompletableFuture::isDone);

            disconnect();
            await().until(() -> server.send("PUT", "/v1/kv/large0", LARGE_VALUE).statusCode() == 200);
        }
    }

    private static void fillCheckOutputs(SmallServer server) {
        String checks = IntStream.range(0, IDLE_CHECKS)
                .mapToObj(number -> "{\"CheckID\": \"idle" + number + "\", \"TTL\": \"1h\", \"Status\": \"passing\"}")
                .collect(Collectors.joining(","));
        server.put("/v1/agent/service/register", "{\"Name\": \"idle\", \"Checks\": [" + checks + "]}");
        for (int number = 0; number < IDLE_CHECKS; number++) {
            server.put(
                    "/v1/agent/check/update/idle" + number,
                    "{\"Status\": \"passing\", \"Output\": \"" + RunningChecks.OUTPUT + "\"}");
        }
        assertThat(server.get("/v1/agent/checks").contains("memory for check outputs is full"))
                .as("the last outputs are truncated")
                .isTrue();
    }

    private static void fillState(SmallServer server) {
        int status = 200;
        for (int number = 0; status == 200; number++) {
            status = server.send("PUT", "/v1/kv/large" + number, LARGE_VALUE).statusCode();
        }
        assertThat(status).isEqualTo(507);
    }

    /** Holds about 20 MB, which is within the limit for HTTP requests alone. */
    private void parkHttpRequests(SmallServer server) {
        for (int count = 0; count < 40; count++) {
            watches.add(server.beginGet("/v1/kv/unchanged?wait=10m&index=" + index(server, "unchanged"), 500_000));
            assertThat(server.get("/v1/kv/small?raw")).isEqualTo("first");
        }
    }

    /** Holds about 4 MB. Each request is a msgpack string that lacks its last byte. */
    private void sendPartialRpcRequests(SmallServer server) throws IOException {
        byte[] header = Headers.request("Status.Ping", 1);
        int length = 400_000;
        ByteBuffer request = ByteBuffer.allocate(header.length + length + 5)
                .put((byte) 0)
                .put(header)
                .put((byte) 0xdb)
                .putInt(length);
        for (int count = 0; count < 8; count++) {
            connect(server.rpcPort()).getOutputStream().write(request.array());
        }
    }

    private Socket connect(int port) throws IOException {
        connections.add(new Socket(InetAddress.getLoopbackAddress(), port));
        return connections.getLast();
    }

    /** Starts blocking queries for a key of the given length, and returns the first error. */
    private static String parkRpcCallsUntilRejected(SmallServer server, int keyLength) {
        long unchanged = index(server, "k");
        CompletableFuture<String> error = new CompletableFuture<>();
        for (int count = 0; count < 1000 && !error.isDone(); count++) {
            var _ = server.begin(KvMethods.GET, read("k".repeat(keyLength), unchanged))
                    .thenAccept(outcome -> error.complete(outcome.toString()));
            assertThat(server.call(KvMethods.GET, read("small", 0)).error()).isEmpty();
        }
        return error.getNow("every query was accepted");
    }

    private static long index(SmallServer server, String key) {
        return server.send("GET", "/v1/kv/" + key, new byte[0])
                .headers()
                .firstValueAsLong("X-Consul-Index")
                .orElseThrow();
    }

    private static KeyRequest read(String key, long index) {
        return new KeyRequest(
                "",
                Bytes.of(key),
                new QueryOptionsBuilder()
                        .token(DefaultDenyAgents.ROOT)
                        .minQueryIndex(index)
                        .maxQueryTime(SmallServer.TIMEOUT)
                        .build());
    }
}
