package dev.praetor.check;

import static dev.praetor.check.FakeHttp2Server.frame;
import static dev.praetor.check.FakeHttp2Server.headers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTPS checks of a server that chooses HTTP/2 whenever it is offered. */
final class HttpOverHttp2Test {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int END_OF_STREAM = 1;
    private static final int END_OF_HEADERS = 4;

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final Queue<byte[]> responses = new ConcurrentLinkedQueue<>();
    private final List<Http2Headers> requests = new CopyOnWriteArrayList<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private ServerSocket listener;
    private String url;

    @BeforeEach
    void listen() throws IOException, TlsException {
        listener = TlsContexts.of(new EphemeralCa("test").issue("web"), List.of())
                .getServerSocketFactory()
                .createServerSocket(0, 5, GoAddress.of("127.0.0.1"));
        url = "https://127.0.0.1:" + listener.getLocalPort() + "/health?full";
        Thread.ofVirtual().start(() -> {
            while (!listener.isClosed()) {
                try (SSLSocket socket = (SSLSocket) listener.accept()) {
                    serve(socket);
                } catch (IOException | Http2Exception ignored) {
                    // the check reports it
                }
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
        timers.close();
    }

    private void serve(SSLSocket socket) throws IOException, Http2Exception {
        socket.setHandshakeApplicationProtocolSelector((_, offered) -> offered.contains("h2") ? "h2" : "");
        InputStream in = socket.getInputStream();
        OutputStream out = socket.getOutputStream();
        in.readNBytes(24);
        if (!socket.getApplicationProtocol().equals("h2")) {
            out.write(ascii("HTTP/1.1 200 OK\r\nX: " + "x".repeat(100_000) + "\r\nContent-Length: 2\r\n\r\nh1"));
            in.readAllBytes();
            return;
        }
        out.write(frame(SETTINGS, 0, 0, new byte[0]));
        for (byte[] head = in.readNBytes(9); head.length == 9; head = in.readNBytes(9)) {
            byte[] payload = in.readNBytes(ByteBuffer.wrap(head).getInt() >>> 8);
            if (head[3] == HEADERS) {
                requests.add(new DefaultHttp2HeadersDecoder().decodeHeaders(1, Unpooled.wrappedBuffer(payload)));
            } else if (head[3] == DATA) {
                bodies.add(new String(payload, StandardCharsets.UTF_8));
            }
            if (head[3] <= HEADERS && (head[4] & END_OF_STREAM) != 0) {
                out.write(responses.remove());
            }
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void respond(byte[]... frames) {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        List.of(frames).forEach(response::writeBytes);
        responses.add(response.toByteArray());
    }

    private CheckResult probe(String fields) throws InterruptedException {
        return probe("50s", fields);
    }

    private CheckResult probe(String timeout, String fields) throws InterruptedException {
        CheckType type = Definitions.of(
                        "\"HTTP\":\"" + url + "\",\"TLSSkipVerify\":true,\"Timeout\":\"" + timeout + "\"" + fields)
                .type();
        return new NetworkProbers(timers, Dialer.PLAIN)
                .create(type, 4096, new CheckLog("test"))
                .probe();
    }

    @Test
    void reportsTheFinalStatusAndTheBody() throws InterruptedException {
        respond(
                frame(HEADERS, END_OF_HEADERS, headers(":status", "103")),
                frame(HEADERS, END_OF_HEADERS, headers(":status", "429", "upgrade", "h2")),
                frame(DATA, 0, ascii("slow ")),
                frame(DATA, 0, ascii("down")),
                frame(HEADERS, END_OF_HEADERS | END_OF_STREAM, headers("trailer", "x")));
        assertThat(probe(",\"Header\":{\"Host\":[\"web.test\"],\"X-Key\":[\"k\"],\"Keep-Alive\":[\"1\"]}"))
                .isEqualTo(CheckResult.warning("HTTP GET " + shown() + ": 429 Too Many Requests Output: slow down"));
        assertThat(requests.getFirst())
                .map(header -> header.getKey() + "=" + header.getValue())
                .containsExactlyInAnyOrder(
                        ":method=GET",
                        ":scheme=https",
                        ":authority=web.test",
                        ":path=/health?full",
                        "accept=text/plain, text/*, */*",
                        "user-agent=Consul Health Check",
                        "x-key=k");
        assertThat(bodies).isEmpty();
    }

    @Test
    void followsARedirectWithTheBody() throws InterruptedException {
        respond(frame(HEADERS, END_OF_HEADERS | END_OF_STREAM, headers(":status", "307", "location", "/next")));
        respond(frame(HEADERS, END_OF_HEADERS, headers(":status", "200")), frame(DATA, END_OF_STREAM, ascii("up")));
        assertThat(probe(",\"Method\":\"POST\",\"Body\":\"ping\",\"ExpectBody\":\"^up$\"")
                        .status())
                .isEqualTo("passing");
        assertThat(requests.getLast().path()).hasToString("/next");
        assertThat(bodies).containsExactly("ping", "ping");
    }

    @Test
    void repeatsOnlyAReadOverHttp1() throws InterruptedException {
        byte[] http1Required = frame(RST_STREAM, 0, new byte[] {0, 0, 0, 13});
        respond(http1Required);
        assertThat(probe("")).isEqualTo(CheckResult.passing("HTTP GET " + shown() + ": 200 OK Output: h1"));
        respond(http1Required);
        assertThat(probe(",\"Method\":\"POST\""))
                .isEqualTo(CheckResult.critical(
                        "Post \"" + shown() + "\": stream terminated by RST_STREAM with error code: 13"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"content-length", "x-no-length"})
    void failsIfTheBodyStalls(String header) throws InterruptedException {
        // The first handshake of a JVM is slow.
        respond(frame(HEADERS, END_OF_HEADERS | END_OF_STREAM, headers(":status", "200")));
        assertThat(probe("").status()).isEqualTo("passing");

        respond(frame(HEADERS, END_OF_HEADERS, headers(":status", "200", header, "100")), frame(DATA, 0, ascii("up")));
        assertThat(probe("3s", ""))
                .isEqualTo(CheckResult.critical("Get \"" + shown()
                        + "\": context deadline exceeded (Client.Timeout exceeded while reading body)"));
    }

    /** Returns the URL as the output shows it. */
    private String shown() {
        return url.replace("?full", "?hidden");
    }
}
