package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An endpoint sends its status and the start of a body, and then hangs or closes the connection. */
final class IncompleteBodyTest {

    private static final byte[] CHUNK = ascii("2\r\nok\r\n");

    @ParameterizedTest
    @CsvSource({
        "Content-Length: 100, true, critical, Timeout exceeded while reading body",
        "Content-Length: 100, false, passing, Output: ok",
        "Connection: close, true, passing, Output: ok",
        "Transfer-Encoding: chunked, true, critical, Timeout exceeded while reading body",
        "Transfer-Encoding: chunked, false, passing, Output: ok"
    })
    void failsOnlyIfTheDeclaredBodyTimesOut(String header, boolean hangs, String status, String output)
            throws Exception {
        CheckResult result = probe(header, hangs ? "3s" : "50s", socket -> {
            socket.getOutputStream().write(header.endsWith("chunked") ? CHUNK : ascii("ok"));
            if (!hangs) {
                socket.shutdownOutput();
            }
            socket.getInputStream().readAllBytes();
        });

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.output()).contains(output);
    }

    @Test
    void passesAnEndlessStreamThatKeepsSending() throws Exception {
        CheckResult result = probe("Transfer-Encoding: chunked", "5s", socket -> {
            socket.setSoTimeout(50);
            while (true) {
                socket.getOutputStream().write(CHUNK);
                try {
                    socket.getInputStream().readAllBytes();
                    return;
                } catch (SocketTimeoutException stillConnected) {
                    // the next chunk is due
                }
            }
        });

        assertThat(result.status()).isEqualTo("passing");
    }

    private interface Body {
        void send(Socket socket) throws IOException;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static CheckResult probe(String header, String timeout, Body body) throws Exception {
        try (SleepingTimers timers = new SleepingTimers("test-timers");
                ServerSocket listener = new ServerSocket(0, 1, GoAddress.of("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> {
                try (Socket socket = listener.accept()) {
                    socket.getOutputStream().write(ascii("HTTP/1.1 200 OK\r\n" + header + "\r\n\r\n"));
                    body.send(socket);
                } catch (IOException ignored) {
                    // the check reports it
                }
            });
            CheckType type = Definitions.of("\"HTTP\":\"http://127.0.0.1:%d/\",\"Timeout\":\"%s\""
                            .formatted(listener.getLocalPort(), timeout))
                    .type();
            return new NetworkProbers(timers, Dialer.PLAIN)
                    .create(type, 4096, new CheckLog("test"))
                    .probe();
        }
    }
}
