package dev.praetor.agent.check;

import static dev.praetor.agent.check.FakeHttp2Server.frame;
import static dev.praetor.agent.check.FakeHttp2Server.headers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.base.time.SleepingTimers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** semantics.md 5.3, with the messages of Consul 1.21.4. */
class Http2ProbersTest {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int END_OF_STREAM = 1;
    private static final int END_OF_HEADERS = 4;

    private final SleepingTimers timers = new SleepingTimers("test-timers");

    @AfterEach
    void close() {
        timers.close();
    }

    private CheckResult grpc(String target) {
        String fields = "\"Interval\":\"1s\",\"Timeout\":\"300ms\",\"GRPC\":\"" + target + "\"";
        return new GrpcProber(CheckTypes.definition(fields).probe(), timers, () -> CheckTls.PLAIN).probe();
    }

    private CheckResult ping(String target) {
        String fields =
                "\"Interval\":\"1s\",\"Timeout\":\"300ms\",\"H2PingUseTLS\":false,\"H2PING\":\"" + target + "\"";
        return new H2PingProber(CheckTypes.definition(fields).probe(), timers, () -> CheckTls.PLAIN).probe();
    }

    /** A health response with the given status. */
    private static byte[] health(int status) {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        answer.writeBytes(
                frame(HEADERS, END_OF_HEADERS, headers(":status", "200", "content-type", "application/grpc")));
        byte[] message = status == 0 ? new byte[5] : new byte[] {0, 0, 0, 0, 2, 8, (byte) status};
        answer.writeBytes(frame(DATA, 0, message));
        answer.writeBytes(frame(HEADERS, END_OF_HEADERS | END_OF_STREAM, headers("grpc-status", "0")));
        return answer.toByteArray();
    }

    private static FakeHttp2Server server(byte[] answer) throws IOException {
        return new FakeHttp2Server(ServerSocketFactory.getDefault(), answer);
    }

    @Test
    void queriesServiceHealth() throws Exception {
        try (FakeHttp2Server server = server(health(1))) {
            String target = server.address() + "/shop.Cart";
            assertThat(grpc(target)).isEqualTo(CheckResult.passing("gRPC check " + target + ": success"));
            assertThat(server.bodies.take()).isEqualTo("\0\0\0\0\013\n\tshop.Cart");
            assertThat(grpc(server.address()).status()).isEqualTo(CheckResult.PASSING);
            assertThat(server.bodies.take()).isEqualTo("\0\0\0\0\0");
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
        byte[] refusal = frame(
                HEADERS,
                END_OF_HEADERS | END_OF_STREAM,
                headers(":status", "200", "grpc-status", "5", "grpc-message", "unknown%20service"));
        try (FakeHttp2Server server = server(refusal)) {
            assertThat(grpc(server.address()).output()).isEqualTo("rpc error: code = NotFound desc = unknown service");
        }
        assertThat(grpc("127.0.0.1:1").output())
                .isEqualTo("rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while"
                        + " dialing: dial tcp 127.0.0.1:1: connect: connection refused\"");
        assertThat(grpc("noport").output())
                .isEqualTo("rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while"
                        + " dialing: dial tcp: address noport: missing port in address\"");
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
            Thread.ofVirtual().start(() -> refuse(old));
            String oldAddress = "127.0.0.1:" + old.getLocalPort();
            String reason =
                    "http2: failed reading the frame payload: http2: frame too large, note that the frame header"
                            + " looked like an HTTP/1.1 header";
            assertThat(ping(oldAddress).output()).isEqualTo("HTTP2 ping failed: " + reason);
            assertThat(grpc(oldAddress).output())
                    .isEqualTo("rpc error: code = Unavailable desc = connection error: desc = \"error reading server"
                            + " preface: " + reason + "\"");
            String silentAddress = "127.0.0.1:" + silent.getLocalPort();
            assertThat(ping(silentAddress).output()).isEqualTo("HTTP2 ping failed: context deadline exceeded");
            assertThat(grpc(silentAddress).output())
                    .isEqualTo(
                            "rpc error: code = DeadlineExceeded desc = received context error while waiting for new LB"
                                    + " policy update: context deadline exceeded");
        }
    }

    private static void refuse(ServerSocket server) {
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
