package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An endpoint sends its status and the start of a body, and then hangs or closes the connection. */
final class IncompleteBodyTest {

    @ParameterizedTest
    @CsvSource({
        "Content-Length: 100, true, critical, Timeout exceeded while reading body",
        "Content-Length: 100, false, passing, Output: ok",
        "Connection: close, true, passing, Output: ok"
    })
    void failsOnlyIfTheDeclaredBodyTimesOut(String header, boolean hangs, String status, String output)
            throws Exception {
        try (SleepingTimers timers = new SleepingTimers("test-timers");
                ServerSocket listener = new ServerSocket(0, 1, GoAddress.of("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> {
                try (Socket socket = listener.accept()) {
                    socket.getOutputStream()
                            .write(("HTTP/1.1 200 OK\r\n" + header + "\r\n\r\nok").getBytes(StandardCharsets.US_ASCII));
                    if (!hangs) {
                        socket.shutdownOutput();
                    }
                    socket.getInputStream().readAllBytes();
                } catch (IOException ignored) {
                    // the check reports it
                }
            });
            CheckType type = Definitions.of("\"HTTP\":\"http://127.0.0.1:%d/\",\"Timeout\":\"%s\""
                            .formatted(listener.getLocalPort(), hangs ? "3s" : "50s"))
                    .type();

            CheckResult result = new NetworkProbers(timers, Dialer.PLAIN)
                    .create(type, 4096, new CheckLog("test"))
                    .probe();

            assertThat(result.status()).isEqualTo(status);
            assertThat(result.output()).contains(output);
        }
    }
}
