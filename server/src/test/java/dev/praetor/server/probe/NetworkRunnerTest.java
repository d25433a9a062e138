package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.ProbeBuilder;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkRunnerTest {

    private final CompletableFuture<CheckResult> result = new CompletableFuture<>();

    /** The timers never advance, so no probe times out. */
    private Runnable start(String url) {
        CheckType check = new CheckTypeBuilder()
                .probe(new ProbeBuilder().http(url).build())
                .build();
        return new NetworkRunner(new ManualTimers(new ManualClock()))
                .start(check, CheckCidrs.parse(List.of("127.0.0.1/32")), 100, result::complete);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/health?code=sesame", "/health?token=x&code=open \"sesame\"#top", "/%zz?code=\"sesame\""})
    void anAbortedProbeEndsAndShowsNoUserOrQuery(String path) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, GoAddress.of("127.0.0.1"))) {
            start("http://alibaba:sesame@127.0.0.1:" + silent.getLocalPort() + path)
                    .run();

            assertThat(result.get(1, TimeUnit.MINUTES).output())
                    .contains("http://127.0.0.1:")
                    .doesNotContain("alibaba", "sesame");
        }
    }

    @Test
    void aPassingProbeSendsTheQueryButDoesNotShowIt() throws Exception {
        try (ServerSocket target = new ServerSocket(0, 1, GoAddress.of("127.0.0.1"))) {
            String address = "127.0.0.1:" + target.getLocalPort();
            start("http://alibaba:sesame@" + address + "/?code=sesame");
            try (Socket socket = target.accept()) {
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nup".getBytes(StandardCharsets.UTF_8));

                assertThat(result.get(1, TimeUnit.MINUTES))
                        .isEqualTo(CheckResult.passing("HTTP GET http://" + address + "/: 200 OK Output: up"));
                assertThat(socket.getInputStream().readAllBytes())
                        .asString(StandardCharsets.UTF_8)
                        .startsWith("GET /?code=sesame ");
            }
        }
    }
}
