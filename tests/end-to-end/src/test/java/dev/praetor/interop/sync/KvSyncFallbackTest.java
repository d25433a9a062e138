package dev.praetor.interop.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv sync} against a cluster without the sync endpoint. */
@Tag("slow")
@Tag("soak")
final class KvSyncFallbackTest {

    @TempDir
    private Path directory;

    @Tag("consul")
    @Test
    void usesATransactionWithConsul() throws IOException {
        try (TestAgent consul = DefaultDenyAgents.server(RealConsul.require(), directory)) {
            assertSyncsInOneTransaction(SyncFixture.of(consul, directory));
            assertFillsAnEmptyPrefixOfABusyStore(SyncFixture.of(consul, directory));
        }
    }

    @Test
    void usesATransactionBehindAProxyThatHasOnlyConsulsRoutes() throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (TestAgent agent = DefaultDenyAgents.server(directory)) {
            AtomicReference<Runnable> beforeTransaction = new AtomicReference<>(() -> {});
            proxy.createContext("/", exchange -> forward(exchange, agent, beforeTransaction.get()));
            proxy.start();
            SyncFixture direct = SyncFixture.of(agent, directory);
            SyncFixture shop = new SyncFixture(
                    agent,
                    "127.0.0.1:" + proxy.getAddress().getPort(),
                    direct.token(),
                    direct.directory(),
                    direct.prefix());
            assertSyncsInOneTransaction(shop);

            shop.file("changed", "3");
            beforeTransaction.set(() -> shop.put("same", "raced"));
            assertThat(shop.sync("-yes", "-cas=" + shop.index(), "-exclude=many", "-exclude=large")
                            .output())
                    .contains("nothing was written", "P/same");
            assertThat(shop.value("changed")).isEqualTo("2");

            shop.file("same", "raced");
            beforeTransaction.set(() -> shop.put("changed", "raced"));
            assertThat(shop.sync("-yes", "-exclude=many", "-exclude=large").output())
                    .contains("nothing was written", "P/changed");
            beforeTransaction.set(() -> shop.put("same", "busy"));
            shop.sync("-yes", "-exclude=many", "-exclude=large").assertSuccess();

            beforeTransaction.set(() -> {});
            SyncFixture empty = new SyncFixture(
                    agent, shop.address(), shop.token(), Files.createDirectory(directory.resolve("empty")), "empty/");
            assertFillsAnEmptyPrefixOfABusyStore(empty);
        } finally {
            proxy.stop(0);
        }
    }

    private static void forward(HttpExchange exchange, TestAgent agent, Runnable beforeTransaction) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (path.startsWith("/v1/praetor/")) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (path.equals("/v1/txn")) {
                beforeTransaction.run();
            }
            String target = exchange.getRequestURI() + (exchange.getRequestURI().getQuery() == null ? "?" : "&")
                    + "token=" + DefaultDenyAgents.ROOT;
            HttpResponse<String> response =
                    exchange.getRequestMethod().equals("GET") ? agent.get(target) : agent.put(target, body);
            HttpResponse<String> indexed = response;
            if (response.statusCode() == 404 && path.startsWith("/v1/kv/")) {
                // As in Consul, a prefix without keys has the index of the whole store, which has just been written to.
                agent.put(
                        "/v1/kv/busy" + DefaultDenyAgents.AS_ROOT,
                        UUID.randomUUID().toString());
                indexed = agent.get("/v1/kv/busy" + DefaultDenyAgents.AS_ROOT);
            }
            indexed.headers()
                    .firstValue("X-Consul-Index")
                    .ifPresent(index -> exchange.getResponseHeaders().set("X-Consul-Index", index));
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody().write(response.body().getBytes(UTF_8));
        }
    }

    /** Consul's index for a prefix without keys rises with every write to the store. */
    private static void assertFillsAnEmptyPrefixOfABusyStore(SyncFixture shop) throws IOException {
        shop.file("a", "1");
        CompletableFuture<Result> sync = CompletableFuture.supplyAsync(() -> shop.sync("-yes"));
        for (int number = 0; !sync.isDone(); number++) {
            shop.request("/v1/kv/elsewhere", "v" + number);
        }
        sync.join().assertSuccess();
        assertThat(shop.value("a")).isEqualTo("1");
    }

    private static void assertSyncsInOneTransaction(SyncFixture shop) throws IOException {
        shop.put("changed?flags=7", "1");
        shop.put("old", "1");
        shop.put("same", "1");
        shop.file("changed", "2");
        shop.file("new", "");
        shop.file("same", "1");
        assertThat(shop.failedSync("-wait=1m")).contains("-wait needs instance reports");
        assertThat(shop.failedPlan("-wait=1m", "-canary=1")).contains("-canary needs Praetor", "runs Consul");
        assertThat(shop.sync().assertSuccess()).contains("only the write checks");

        assertThat(shop.sync("-prune", "-yes", "-message=m").assertSuccess())
                .contains("Applied 3 changes at index " + shop.index(), "-message is not stored");
        assertThat(shop.names()).containsExactly("changed", "new", "same");
        assertThat(shop.value("changed")).isEqualTo("2");
        assertThat(shop.listing()).containsPattern("\"Flags\": ?7");
        assertThat(shop.sync("-yes", "-wait=1m").assertSuccess()).contains("No changes", "Warning: -wait needs");

        for (int number = 0; number < 129; number++) {
            shop.file("many/" + number, "1");
        }
        assertThat(shop.failedPlan()).contains("one transaction of 128 keys, but it has 129");
        for (int number = 0; number < 15; number++) {
            shop.file("large/" + number, new byte[500 << 10]);
        }
        assertThat(shop.failedSync()).contains("must fit into one transaction");
    }
}
