package dev.praetor.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpExpectationTest {

    /** Probes a server whose redirects lead to a 200. */
    private static CheckResult probe(String fields, int code, String body) throws IOException {
        return probe(fields, code, body, (_, _) -> () -> {});
    }

    private static CheckResult probe(String fields, int code, String body, Timers timers) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Location", "/next");
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/next") ? 200 : code, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        try {
            String target = "\"Timeout\":\"1m\",\"HTTP\":\"http://127.0.0.1:"
                    + server.getAddress().getPort() + "\",";
            return new HttpProber(Definitions.of(target + fields).type(), 4, timers, Dialer.PLAIN).probe();
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "ExpectStatus":[200,401]               | 401 | x    | passing
        "ExpectStatus":[200,401]               | 201 | x    | critical
        "ExpectStatus":[200]                   | 429 | x    | critical
        "ExpectStatus":[429]                   | 429 | x    | passing
        "ExpectStatus":[200]                   | 302 | x    | passing
        "ExpectStatus":[302]                   | 302 | x    | passing
        "ExpectStatus":[]                      | 429 | x    | warning
        "ExpectBody":"^gr.n$"                  | 200 | grün | passing
        "ExpectBody":"UP"                      | 200 | DOWN | critical
        "ExpectBody":"UP"                      | 500 | UP   | critical
        "ExpectBody":"UP"                      | 429 | UP   | warning
        "ExpectBody":"UP"                      | 429 | DOWN | critical
        "ExpectBody":"UP","ExpectStatus":[503] | 503 | UP   | passing
        "ExpectBody":"UP","ExpectStatus":[503] | 503 | DOWN | critical
        """)
    void statusAndBodyMustBothMatch(String fields, int code, String body, String status) throws IOException {
        assertThat(probe(fields, code, body).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({".{300}UP", "y{1000}y{1000}|UP"})
    void longSearchRunsUntilItsTimeout(String expression) throws IOException {
        AtomicInteger deadlines = new AtomicInteger();
        Timers expiringAfterTheRequest = (_, task) -> {
            if (deadlines.incrementAndGet() > 1) {
                task.run();
            }
            return () -> {};
        };
        String fields = "\"ExpectBody\":\"" + expression + "\"";
        String body = "x".repeat(8_000) + "UP";
        CheckResult result = probe(fields, 200, body, expiringAfterTheRequest);
        assertThat(result.status()).isEqualTo("critical");
        assertThat(result.output()).contains("ExpectBody timed out");
        assertThat(probe(fields, 200, body).status()).isEqualTo("passing");
    }

    @Test
    void searchesExactlyTheFirst64KiBWhateverTheOutputLimit() throws IOException {
        String body = "x".repeat(65_534) + "UP and a tail";
        assertThat(probe("\"ExpectBody\":\"UP\"", 200, body).status()).isEqualTo("passing");
        assertThat(probe("\"ExpectBody\":\"UP\"", 200, "x" + body).output())
                .endsWith(": 200 OK (body does not match ExpectBody) Output: tail");
    }
}
