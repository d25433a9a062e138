package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests HTTP over a Unix socket. */
final class SocketTransportTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SendGate gate = new SendGate();
    private final SocketTransport transport = new SocketTransport(TransportSettings.DEFAULT, threads);
    private ServerSocketChannel server;
    private Address address;

    @BeforeEach
    void listen() throws IOException {
        Path socket = directory.resolve("http.sock");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        address = Address.parse("unix://" + socket);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    private static String read(SocketChannel connection) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(10_000);
        int length = connection.read(buffer);
        return length < 0 ? "the end" : new String(buffer.array(), 0, length, StandardCharsets.UTF_8);
    }

    private CompletableFuture<AgentResponse> respondWith(String raw) throws IOException {
        CompletableFuture<AgentResponse> response =
                transport.send(address, Request.put("/v1/kv/a", "body"), "secret", gate);
        try (SocketChannel connection = server.accept()) {
            String request = read(connection);
            while (!request.endsWith("body")) {
                request += read(connection);
            }
            assertThat(request)
                    .startsWith("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n")
                    .contains("X-Consul-Token: secret\r\n", "Content-Length: 4\r\n");
            connection.write(ByteBuffer.wrap(raw.getBytes(StandardCharsets.UTF_8)));
        }
        return response;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nX-Consul-Index: 7\r\nContent-Length: 5\r\n\r\nhello",
                "HTTP/1.1 200 OK\r\n"
                        + "X-Consul-Index: 7\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n"
                        + "2\r\n"
                        + "he\r\n"
                        + "3;x=y\r\n"
                        + "llo\r\n"
                        + "0\r\n\r\n",
                "HTTP/1.0 200\r\nx-consul-index: 7\r\n\r\nhello"
            })
    void readsEveryBodyFraming(String raw) throws IOException {
        AgentResponse response = respondWith(raw).join();
        assertThat(response.text()).isEqualTo("hello");
        assertThat(response.header("x-consul-index")).isEqualTo("7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhell",
                "HTTP/1.1 200 OK\r\nContent-Length: -5\r\n\r\nhell",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n",
                "HTTP/1.1 200 OK\r\nno header\r\n\r\n",
                "220 mail.example.com\r\n\r\n"
            })
    void truncatedOrMalformedResponseFails(String raw) throws IOException {
        assertThat(respondWith(raw)).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(IOException.class);
    }

    @Test
    void cancellingClosesTheConnection() throws IOException {
        CompletableFuture<AgentResponse> response = transport.send(address, Request.get("/v1/kv/a"), "", gate);
        try (SocketChannel connection = server.accept()) {
            assertThat(read(connection)).startsWith("GET /v1/kv/a");
            response.cancel(true);
            assertThat(read(connection)).isEqualTo("the end");
        }
    }

    @Test
    void missingSocketIsAFailureBeforeSending() throws IOException {
        CompletableFuture<AgentResponse> response =
                transport.send(Address.parse("unix://" + directory.resolve("none")), Request.get("/"), "", gate);
        assertThat(response).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(IOException.class);
        assertThat(gate.isPassed()).isFalse();
    }
}
