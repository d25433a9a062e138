package dev.praetor.base.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.Dial;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the client against raw responses from a local socket. */
@Timeout(60)
final class WebClientTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final WebClient client = new WebClient(timers, ProxySettings.NONE, SharedTls.system());
    private ServerSocket listener;

    @BeforeEach
    void listen() throws IOException {
        listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    private WebResponse call() throws IOException {
        return client.call(WebRequest.get(Url.parse(url()), Map.of()));
    }

    private String url() {
        return "http://127.0.0.1:" + listener.getLocalPort() + "/x";
    }

    /** Responds to the next request and closes the connection. */
    private void respond(String text) {
        Thread.ofVirtual().start(() -> {
            try (Socket socket = listener.accept()) {
                readHead(socket);
                socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException disconnected) {
                // The client closed the connection.
            }
        });
    }

    private static void readHead(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) socket.getInputStream().read());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello and more'",
        "'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x=y\r\nhe\r\n03\r\nllo\r\n0\r\n\r\n'",
        "'HTTP/1.0 200 OK\n\nhello'",
        "'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n\r\nhello'"
    })
    void readsEveryResponseFraming(String text) throws Exception {
        respond(text);

        WebResponse response = call();

        assertThat(response.status()).isEqualTo("200 OK");
        assertThat(response.text()).isEqualTo("hello");
    }

    @ParameterizedTest
    @CsvSource({
        "'', EOF",
        "'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhello', unexpected EOF",
        "'HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\nhello', response body of more than 1048576 bytes",
        "'HTTP/1.1 200 OK\r\n"
                + "Transfer-Encoding: chunked\r\n\r\n"
                + "7fffffffffffffff\r\n"
                + "', response body of more than 1048576 bytes",
        "'SSH-2.0-x\r\n', 'net/http: HTTP/1.x transport connection broken: malformed HTTP response \"SSH-2.0-x\"'"
    })
    void reportsMalformedResponses(String text, String reason) {
        respond(text);

        assertThatThrownBy(this::call).hasMessage("Get \"" + url() + "\": " + reason);
    }

    /** Linux drops connection attempts while the accept queue holds more than its backlog. */
    @EnabledOnOs(OS.LINUX)
    @Test
    void triesTheNextAddressIfOneDropsPackets() throws IOException {
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket first = new Socket();
                Socket second = new Socket();
                Deadline deadline = new Deadline(timers, WebClient.TIMEOUT)) {
            first.connect(full.getLocalSocketAddress());
            second.connect(full.getLocalSocketAddress());
            List<InetSocketAddress> addresses =
                    List.of((InetSocketAddress) full.getLocalSocketAddress(), (InetSocketAddress)
                            listener.getLocalSocketAddress());
            assertThat(Dial.firstReachable("localhost", addresses, 0, deadline).getPort())
                    .isEqualTo(listener.getLocalPort());
        }
    }

    @Test
    void limitsTheBodySize() {
        respond("HTTP/1.1 200 OK\r\n\r\n" + "x".repeat(WebResponse.MAX_BODY_BYTES + 1));

        assertThatThrownBy(this::call).hasMessageEndingWith("response body of more than 1048576 bytes");
    }

    @Test
    void timesOutWithoutAResponse() throws Exception {
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                call();
                outcome.complete(new AssertionError("there was an answer"));
            } catch (IOException failed) {
                outcome.complete(failed);
            }
        });
        try (Socket silent = listener.accept()) {
            readHead(silent);
            timers.advance(WebClient.TIMEOUT);

            assertThat(outcome.join()).hasMessage("Get \"" + url() + "\": no response within 30s");
        }
    }
}
