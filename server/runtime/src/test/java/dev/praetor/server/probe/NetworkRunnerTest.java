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
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    @ValueSource(strings = {"/health?code=sesame", "/health?token=x&code=open \"sesame\"#top", "/sesame"})
    void anAbortedProbeEndsAndShowsOnlyTheOrigin(String path) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, GoAddress.of("127.0.0.1"))) {
            start("http://alibaba:sesame@127.0.0.1:" + silent.getLocalPort() + path)
                    .run();

            assertThat(result.get(1, TimeUnit.MINUTES).output())
                    .contains("http://127.0.0.1:")
                    .doesNotContain("alibaba", "sesame");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /sesame;key=sesame | 200 OK | up | passing | up
        /sesame | 503 Unavailable | database is down | critical | database is down
        /sesame | 429 Busy | slow down | warning | slow down
        /sesame | 404 Not Found | Cannot GET /sesame | critical | (hidden)
        /?code=sesame | 200 OK | code is sesame | passing | (hidden)
        """)
    void sendsTheWholeUrlButShowsOnlyItsOrigin(String path, String line, String body, String status, String shown)
            throws Exception {
        try (ServerSocket target = listen()) {
            String address = "127.0.0.1:" + target.getLocalPort();
            start("http://alibaba:sesame@" + address + path);

            assertThat(respond(target, line + "\r\n\r\n" + body)).startsWith("GET " + path + " ");
            assertThat(result.get(1, TimeUnit.MINUTES))
                    .isEqualTo(
                            new CheckResult(status, "HTTP GET http://" + address + ": " + line + " Output: " + shown));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http://127.0.0.2:1/new?v=2&code=sesame | true | Get "http://127.0.0.2:1": dial tcp 127.0.0.2:1: address is not allowed by agentless.check_cidrs
        /%zz/sesame | false | Get "ORIGIN": the URL or a redirect is not a valid http or https URL
        sesame:open@host | false | Get "(invalid)": the URL or a redirect is not a valid http or https URL
        """)
    void aFailedRedirectShowsOnlyAnOrigin(String location, boolean inconclusive, String output) throws Exception {
        try (ServerSocket target = listen()) {
            String origin = "http://127.0.0.1:" + target.getLocalPort();
            start(origin + "/old?code=sesame");
            respond(target, "302 Found\r\nLocation: " + location + "\r\n\r\n");

            assertThat(result.get(1, TimeUnit.MINUTES))
                    .isEqualTo(new CheckResult("critical", output.replace("ORIGIN", origin), inconclusive));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://127.0.0.1/%zz/sesame", "sesame:open@127.0.0.1/", "http://me:sesame/x@127.0.0.1/"})
    void anInvalidUrlIsNotQuoted(String url) throws Exception {
        start(url);

        assertThat(result.get(1, TimeUnit.MINUTES).output())
                .endsWith("is not a valid http or https URL")
                .doesNotContain("sesame");
    }

    @Test
    void aTargetOutsideTheAllowedNetworksIsInconclusive() throws Exception {
        start("http://127.0.0.2:1/");

        assertThat(result.get(1, TimeUnit.MINUTES).inconclusive()).isTrue();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, GoAddress.of("127.0.0.1"));
    }

    /** Responds to one request, and returns it. */
    private static String respond(ServerSocket target, String response) throws IOException {
        try (Socket socket = target.accept()) {
            socket.getOutputStream().write(("HTTP/1.1 " + response).getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
