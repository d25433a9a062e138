package dev.praetor.interop.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.client.PraetorClient;
import dev.praetor.testing.PraetorServer;
import dev.praetor.testing.PraetorTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.client.RestClient;

/** The starter's balancer with each HTTP library that Spring Boot can select. */
@PraetorTest
@EnabledOnOs(OS.LINUX)
final class HttpLibrariesTest {

    @EnableAutoConfiguration
    static final class Caller {}

    @RegisterExtension
    final Applications applications = new Applications();

    /** Linux ignores connection attempts while a socket's backlog is full. */
    private int silentPort() throws IOException {
        ServerSocket silent = applications.closeLater(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        try {
            while (true) {
                applications.closeLater(new Socket()).connect(silent.getLocalSocketAddress(), 200);
            }
        } catch (SocketTimeoutException full) {
            return silent.getLocalPort();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http-components, Apache-HttpClient/",
        "jetty, Jetty/",
        "reactor, ReactorNetty/",
        "jdk, Java-http-client/",
        "simple, Java/"
    })
    void skipsInstancesThatItCannotConnectToAndNeverRepeatsARequestThatWasSent(
            String library, String userAgent, PraetorServer server, PraetorClient client) throws IOException {
        AtomicInteger unanswered = new AtomicInteger();
        int healthy =
                applications.server(exchange -> exchange.getRequestHeaders().getFirst("User-Agent") + " "
                        + exchange.getRequestHeaders().get("X-Interceptor"));
        int slow = applications.server(exchange -> {
            unanswered.incrementAndGet();
            return null;
        });
        for (int port : new int[] {healthy, silentPort(), Ports.free(1).get(0)}) {
            server.register("orders", port, Duration.ofHours(1));
        }
        server.register("slow", slow, Duration.ofHours(1));
        await().until(() -> client.services().instances("orders").size() == 3
                && client.services().instances("slow").size() == 1);
        RestClient rest = applications
                .run(
                        Caller.class,
                        "spring.main.lazy-initialization=true",
                        "spring.http.clients.imperative.factory=" + library,
                        "spring.http.clients.connect-timeout=1s",
                        "spring.http.clients.read-timeout=3s",
                        // The names in Spring Boot 3.5.
                        "spring.http.client.factory=" + library,
                        "spring.http.client.connect-timeout=1s",
                        "spring.http.client.read-timeout=3s")
                .getBean(RestClient.Builder.class)
                .requestInterceptor((request, body, execution) -> {
                    request.getHeaders()
                            .set("X-Interceptor", "" + request.getURI().getPort());
                    return execution.execute(request, body);
                })
                .build();
        // Loading the library must not count toward a timeout.
        await().ignoreExceptions().until(() -> get(rest, "http://127.0.0.1:" + healthy + "/") != null);

        // Spring Boot 3.5 does not run later interceptors again, so a retry has the header of the first attempt.
        String port = SpringBootVersion.getVersion().startsWith("3.") ? "\\d+" : "" + healthy;
        CompletableFuture<String> timedOut = CompletableFuture.supplyAsync(() -> get(rest, "http://slow/"));
        assertThat(Stream.generate(() -> get(rest, "http://orders/")).limit(6))
                .allSatisfy(
                        response -> assertThat(response).startsWith(userAgent).matches(".* \\[" + port + "]"));
        await().until(timedOut::isCompletedExceptionally);
        assertThat(unanswered).hasValue(1);
    }

    private static String get(RestClient rest, String uri) {
        return rest.get().uri(uri).retrieve().body(String.class);
    }
}
