package dev.praetor.interop.snapshot;

import static java.net.http.HttpResponse.BodyHandlers.ofLines;
import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.Watch;
import dev.praetor.interop.agent.TestAgent;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A rebuilt cluster has lower indexes than its clients have seen. No watcher may wait for the old ones. */
@Tag("slow")
final class LostHistoryTest {

    private static final String KEY = "/v1/kv/color?raw";
    private static final String SERVICE = "/v1/health/service/web?dc=dc1";
    private static final String HISTORY = "/v1/praetor/history?kind=key";
    private static final List<String> READS = List.of(
            KEY,
            KEY + "&stale",
            KEY + "&consistent",
            SERVICE,
            SERVICE + "&stale",
            SERVICE + "&cached",
            "/v1/catalog/service/web?cached");

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        http.shutdownNow();
    }

    @Test
    @Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void watchersGetTheRestoredValues() throws Exception {
        try (TestAgent old = TestAgent.dev(directory, List.of("-node=old"));
                TestAgent rebuilt = TestAgent.dev(directory, List.of("-node=rebuilt"));
                TestAgent agent = TestAgent.start(
                        directory, List.of("-data-dir=" + directory.resolve("c"), "-retry-join=" + old.lanAddress()));
                PraetorClient client =
                        PraetorClient.builder().addresses(agent.url()).build()) {
            write(old, "saved");
            byte[] backup = Snapshots.save(old.url());
            restore(rebuilt, backup);
            // The old cluster has itself been restored from another one, so its index is the highest.
            restore(old, Snapshots.save(rebuilt.url()));
            write(old, "lost");
            long lost = index(old.get(KEY));
            assertThat(lost).isBetween(index(rebuilt.get(KEY)) + 1_000_000, (long) Integer.MAX_VALUE);

            for (String read : READS) {
                await().until(() -> agent.get(read).body().contains("lost"));
            }
            Watch<Optional<String>> watch = client.keys().watch("color");
            assertThat(watch.current()).contains("lost");
            Iterator<String> keyEvents = events(agent, "/v1/kv/color?stale", 0);
            Iterator<String> historyEvents = events(agent, HISTORY, lost);
            assertThat(next(keyEvents, "event:")).isEqualTo("event: snapshot");
            List<CompletableFuture<HttpResponse<String>>> waiting = Stream.of(SERVICE, SERVICE + "&cached")
                    .map(read -> block(agent, read, index(agent.get(read))))
                    .toList();

            old.kill();
            assertThat(rebuilt.put("/v1/agent/join/" + agent.lanAddress(), "").statusCode())
                    .isEqualTo(200);

            await().until(() -> watch.current().equals(Optional.of("saved")));
            assertThat(next(keyEvents, "event:")).isEqualTo("event: snapshot");
            assertThat(next(keyEvents, "data:")).contains("c2F2ZWQ=");
            assertThat(next(historyEvents, "data:")).contains("\"Status\":410");
            for (CompletableFuture<HttpResponse<String>> response : waiting) {
                // The outage may end a query with an error.
                assertThat(response.get().body())
                        .satisfiesAnyOf(
                                body -> assertThat(body).contains("saved"),
                                _ -> assertThat(response.get().statusCode()).isEqualTo(500),
                                _ -> assertThat(response.get().headers().firstValue("X-Cache"))
                                        .isPresent());
            }
            for (String read : READS) {
                await().until(() -> agent.get(read).body().contains("saved"));
            }
            for (TestAgent each : List.of(agent, rebuilt)) {
                assertServesAtOnce(each, lost);
            }
        }
    }

    private void assertServesAtOnce(TestAgent agent, long lost) throws Exception {
        for (String read : READS) {
            HttpResponse<String> response = block(agent, read, lost).get();
            assertThat(response.body()).as(read).contains("saved");
            assertThat(index(response)).as(read).isEqualTo(index(agent.get(read)));
        }
        for (String read : List.of("/v1/agent/connect/ca/roots?", "/v1/agent/connect/ca/leaf/web?", HISTORY)) {
            assertThat(block(agent, read, lost).get().statusCode()).as(read).isEqualTo(200);
        }
        assertThat(agent.get(KEY + "&stale&min-index=" + lost).body()).isEqualTo("saved");
        assertThat(next(events(agent, "/v1/kv/color?stale", lost), "data:")).contains("c2F2ZWQ=");
        for (String mode : List.of("", "&stale")) {
            HttpResponse<String> followed = agent.get(HISTORY + mode + "&follow&since=" + lost);
            assertThat(followed.statusCode()).as(followed.body()).isEqualTo(410);
            String oldest = followed.headers().firstValue("X-Praetor-Oldest").orElseThrow();
            assertThat(agent.get(HISTORY + mode + "&follow&since=" + oldest).body())
                    .isEqualTo("[]");
        }
    }

    private static void write(TestAgent server, String value) {
        server.put("/v1/kv/color", value);
        server.put("/v1/catalog/register", """
            {"Node": "external", "Address": "10.0.0.1", "Service": {"Service": "web", "Tags": ["%s"]}}
            """.formatted(value));
    }

    private static void restore(TestAgent server, byte[] snapshot) {
        assertThat(Snapshots.restore(server.url(), snapshot).status()).isEqualTo(200);
    }

    private static long index(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }

    private CompletableFuture<HttpResponse<String>> block(TestAgent agent, String read, long index) {
        URI uri = URI.create(agent.url() + read + "&wait=10m&index=" + index);
        return http.sendAsync(
                HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(1)).build(), ofString());
    }

    private Iterator<String> events(TestAgent agent, String path, long lastEventId) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(agent.url() + path)).header("Accept", "text/event-stream");
        if (lastEventId != 0) {
            request.header("Last-Event-ID", Long.toString(lastEventId));
        }
        return http.send(request.build(), ofLines()).body().iterator();
    }

    private static String next(Iterator<String> lines, String prefix) {
        return Stream.generate(lines::next)
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }
}
