package dev.praetor.spring;

import static dev.praetor.spring.TestApplication.limit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.client.Keys;
import dev.praetor.client.RawResponse;
import dev.praetor.testing.PraetorServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Starts applications without a leader, and without any server. */
@Tag("slow")
final class OutageStartTest {

    @RegisterExtension
    static final PraetorServer SERVER = PraetorServer.create();

    /** Has checks that only a start runs. */
    static final class Picky {
        Picky(Environment environment, Live<TestApplication.Shop> shop) {
            if (environment.getProperty("mode", "").equals("broken")
                    || shop.get().limit() == 13) {
                throw new IllegalStateException("unlucky");
            }
        }
    }

    private final Keys keys = SERVER.client().keys();
    private HttpServer leaderless;

    @TempDir
    private Path directory;

    @BeforeEach
    void startProxy() throws IOException {
        leaderless = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        leaderless.createContext("/", OutageStartTest::serveOnlyStaleReads);
        leaderless.start();
        keys.put("app/shop/limit", "1");
    }

    @AfterEach
    void stopProxy() {
        leaderless.stop(0);
    }

    private static void serveOnlyStaleReads(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        RawResponse response = target.contains("stale") && !target.contains("index=")
                ? SERVER.client().request("GET", target)
                : new RawResponse(500, Map.of(), "No cluster leader".getBytes(StandardCharsets.UTF_8));
        exchange.getResponseHeaders().add("X-Consul-Index", "1");
        exchange.getResponseHeaders().add("X-Consul-KnownLeader", "false");
        exchange.sendResponseHeaders(response.status(), 0);
        exchange.getResponseBody().write(response.body());
        exchange.close();
    }

    private ConfigurableApplicationContext run(String addresses, String timeout) {
        return TestApplication.runWith(
                Picky.class,
                "spring.config.import=praetor:app/",
                "praetor.last-known=" + directory,
                "praetor.addresses=" + addresses,
                "praetor.timeout=" + timeout);
    }

    private ConfigurableApplicationContext run() {
        return run(SERVER.uri().toString(), "1m");
    }

    private int limitWithoutLeader() {
        try (ConfigurableApplicationContext context =
                run("127.0.0.1:" + leaderless.getAddress().getPort(), "5s")) {
            return limit(context);
        }
    }

    private int limitWithoutServers() {
        try (ConfigurableApplicationContext context =
                run("127.0.0.1:" + Ports.free(1).get(0), "200ms")) {
            return limit(context);
        }
    }

    @Test
    void staleReadComesBeforeTheCopyUnlessTheApplicationHasRejectedIt() {
        run().close();
        keys.put("app/shop/limit", "2");
        assertThat(limitWithoutLeader()).isEqualTo(2);

        try (ConfigurableApplicationContext context = run()) {
            keys.putAll(Map.of("app/shop/limit", "3", "app/logging/level/shop", "WARNING"));
            await().until(() -> context.getBean(ConfigRefresher.class).problem().contains("logging.level.shop"));
        }
        assertThat(limitWithoutLeader()).isEqualTo(2);
    }

    @Test
    void valueThatWaitsForARestartStaysOutOfTheCopy() {
        try (ConfigurableApplicationContext context = run()) {
            keys.put("app/shop/limit", "2");
            await().until(() -> limit(context) == 2);
            keys.put("app/mode", "broken");
            await().until(() -> context.getBean(ConfigRefresher.class).pending() == 1);
        }
        assertThatThrownBy(this::run).hasRootCauseMessage("unlucky");

        assertThat(limitWithoutServers()).isEqualTo(2);
    }

    @Test
    void afterAFailedStartTheNextUsesTheCopyThatLastCompletedOne() {
        try (ConfigurableApplicationContext context = run()) {
            keys.put("app/shop/limit", "13");
            await().until(() -> limit(context) == 13);
        }

        assertThatThrownBy(this::limitWithoutServers).hasRootCauseMessage("unlucky");
        assertThat(limitWithoutServers()).isEqualTo(1);
    }
}
