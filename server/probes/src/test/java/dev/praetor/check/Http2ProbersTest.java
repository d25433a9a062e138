package dev.praetor.check;

import static dev.praetor.check.FakeHttp2Server.frame;
import static dev.praetor.check.FakeHttp2Server.headers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.build.Seed;
import dev.praetor.grpc.http2.BlockingClient;
import dev.praetor.model.catalog.HealthCheck;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** semantics.md 5.3, with the messages of Consul 1.21.4. */
class Http2ProbersTest {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int END_OF_STREAM = 1;
    private static final int END_OF_HEADERS = 4;

    private final SleepingTimers timers = new SleepingTimers("test-timers");

    private String timeout = "20s";

    @AfterEach
    void close() {
        timers.close();
    }

    private CheckResult grpc(String target) {
        String fields = "\"Interval\":\"1s\",\"Timeout\":\"" + timeout + "\",\"GRPC\":\"" + target + "\"";
        return new GrpcProber(Definitions.of(fields).probe(), timers, Dialer.PLAIN).probe();
    }

    private CheckResult ping(String target) {
        String fields = "\"Interval\":\"1s\",\"Timeout\":\"" + timeout + "\",\"H2PingUseTLS\":false,\"H2PING\":\""
                + target + "\"";
        return new H2PingProber(Definitions.of(fields).probe(), timers, Dialer.PLAIN).probe();
    }

    /** A health response with the given status. */
    private static byte[] health(int status) {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        response.writeBytes(
                frame(HEADERS, END_OF_HEADERS, headers(":status", "200", "content-type", "application/grpc")));
        byte[] message = status == 0 ? new byte[5] : new byte[] {0, 0, 0, 0, 2, 8, (byte) status};
        response.writeBytes(frame(DATA, 0, message));
        response.writeBytes(frame(HEADERS, END_OF_HEADERS | END_OF_STREAM, headers("grpc-status", "0")));
        return response.toByteArray();
    }

    private static FakeHttp2Server server(byte[] response) throws IOException {
        return new FakeHttp2Server(ServerSocketFactory.getDefault(), response);
    }

    @Test
    void queriesServiceHealth() throws Exception {
        try (FakeHttp2Server server = server(health(1))) {
            String target = server.address() + "/shop.Cart";
            assertThat(grpc(target)).isEqualTo(CheckResult.passing("gRPC check " + target + ": success"));
            assertThat(server.bodies.take()).isEqualTo("\0\0\0\0\013\n\tshop.Cart");
            assertThat(grpc(server.address()).status()).isEqualTo(HealthCheck.PASSING);
            assertThat(server.bodies.take()).isEqualTo("\0\0\0\0\0");
        }
    }

    /** The socket must be in the working directory, because a slash starts the service's name. */
    @Test
    void onlyAnUnrestrictedDialerReachesAUnixSocket() throws IOException {
        Path file = Path.of("grpc-" + UUID.randomUUID() + ".sock");
        String target = "unix:" + file + "/shop.Cart";
        try (FakeHttp2Server server = server(health(1));
                ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(file));
            Thread.startVirtualThread(new FutureTask<>(() -> {
                try (SocketChannel client = listener.accept()) {
                    server.respond(Channels.newInputStream(client), Channels.newOutputStream(client));
                }
                return true;
            }));
            assertThat(grpc(target).output()).contains("only an agent's own checks can use a Unix socket");
            Probe probe = Definitions.of("\"Interval\":\"1s\",\"Timeout\":\"20s\",\"GRPC\":\"" + target + "\"")
                    .probe();
            Dialer agents = new Dialer(() -> CheckTls.PLAIN, ProxySettings.NONE);
            assertThat(new GrpcProber(probe, timers, agents).probe())
                    .isEqualTo(CheckResult.passing("gRPC check " + target + ": success"));
        } finally {
            Files.deleteIfExists(file);
        }
    }

    @Test
    void reportsTheServingStatus() throws IOException {
        try (FakeHttp2Server server = server(health(2))) {
            assertThat(grpc(server.address() + "/s"))
                    .isEqualTo(CheckResult.critical("gRPC " + server.address() + "/s serving status: NOT_SERVING"));
        }
        try (FakeHttp2Server server = server(health(0))) {
            assertThat(grpc(server.address()))
                    .isEqualTo(CheckResult.critical("gRPC " + server.address() + " serving status: UNKNOWN"));
        }
    }

    @Test
    void reportsWhyACallFailed() throws IOException {
        byte[] trailers = frame(
                HEADERS,
                END_OF_HEADERS | END_OF_STREAM,
                headers(":status", "200", "grpc-status", "5", "grpc-message", "unknown%20service"));
        try (FakeHttp2Server server = server(trailers)) {
            assertThat(grpc(server.address()).output()).isEqualTo("rpc error: code = NotFound desc = unknown service");
        }
        assertThat(grpc("127.0.0.1:1").output())
                .isEqualTo("rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while"
                        + " dialing: dial tcp 127.0.0.1:1: connect: connection refused\"");
        assertThat(grpc("noport").output())
                .isEqualTo("rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while"
                        + " dialing: dial tcp: address noport: missing port in address\"");
    }

    static Stream<Arguments> brokenResponses() {
        byte[] head = frame(HEADERS, END_OF_HEADERS, headers(":status", "200"));
        byte[] data = frame(DATA, 0, new byte[16_384]);
        return Stream.of(
                Arguments.of(
                        frame(RST_STREAM, 0, new byte[] {0, 0, 0, 7}),
                        "stream terminated by RST_STREAM with error code: 7"),
                Arguments.of(
                        frame(GOAWAY, 0, 0, new byte[] {0, 0, 0, 0, 0, 0, 0, 11}),
                        "http2: server sent GOAWAY and closed the connection; ErrCode=11"),
                Arguments.of(
                        frame(HEADERS, END_OF_HEADERS, new byte[] {(byte) 0x80}),
                        "connection error: COMPRESSION_ERROR"),
                Arguments.of(concat(head, data, data, data, data, data), "the response exceeds 65536 bytes"));
    }

    private static byte[] concat(byte[]... frames) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(frames).forEach(all::writeBytes);
        return all.toByteArray();
    }

    @ParameterizedTest
    @MethodSource("brokenResponses")
    void reportsHttp2Errors(byte[] response, String reason) throws IOException {
        try (FakeHttp2Server server = server(response)) {
            assertThat(grpc(server.address()).output())
                    .isEqualTo("rpc error: code = Unavailable desc = error reading from server: " + reason);
        }
    }

    @Test
    void corruptResponsesAreReturnedOrRejected() {
        long seed = Seed.VALUE;
        SplittableRandom random = new SplittableRandom(seed);
        byte[] valid = concat(frame(SETTINGS, 0, 0, new byte[0]), health(1));
        List<Map.Entry<String, String>> headers = List.of(Map.entry(":method", "POST"), Map.entry(":path", "/"));
        int rejected = 0;
        for (int round = 0; round < 1000; round++) {
            byte[] corrupt = valid.clone();
            for (int count = random.nextInt(1, 4); count > 0; count--) {
                corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt(1 << random.nextInt(9));
            }
            try (BlockingClient client = new BlockingClient()) {
                client.send(headers, new byte[5], new ByteArrayInputStream(corrupt), OutputStream.nullOutputStream());
            } catch (IOException expected) {
                assertThat(expected.getMessage())
                        .as("seed %s, round %s", seed, round)
                        .isNotBlank();
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1, 999);
    }

    @Test
    void pings() throws IOException {
        try (FakeHttp2Server server = server(new byte[0])) {
            assertThat(ping(server.address())).isEqualTo(CheckResult.passing("HTTP2 ping was successful"));
        }
        assertThat(ping("127.0.0.1:1").output())
                .isEqualTo("Failed to dial to 127.0.0.1:1: dial tcp 127.0.0.1:1: connect: connection refused");
    }

    @Test
    void detectsSilentAndNonHttp2Servers() throws IOException {
        try (ServerSocket old = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> respondWithHttp1(old));
            String oldAddress = "127.0.0.1:" + old.getLocalPort();
            String reason =
                    "http2: failed reading the frame payload: http2: frame too large, note that the frame header"
                            + " looked like an HTTP/1.1 header";
            assertThat(ping(oldAddress).output()).isEqualTo("HTTP2 ping failed: " + reason);
            assertThat(grpc(oldAddress).output())
                    .isEqualTo("rpc error: code = Unavailable desc = connection error: desc = \"error reading server"
                            + " preface: " + reason + "\"");
            timeout = "300ms";
            String silentAddress = "127.0.0.1:" + silent.getLocalPort();
            assertThat(ping(silentAddress).output()).isEqualTo("HTTP2 ping failed: context deadline exceeded");
            assertThat(grpc(silentAddress).output())
                    .isEqualTo(
                            "rpc error: code = DeadlineExceeded desc = received context error while waiting for new LB"
                                    + " policy update: context deadline exceeded");
        }
    }

    private static void respondWithHttp1(ServerSocket server) {
        while (true) {
            try (Socket client = server.accept()) {
                client.getInputStream().read(new byte[1024]);
                client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException closed) {
                return;
            }
        }
    }
}
