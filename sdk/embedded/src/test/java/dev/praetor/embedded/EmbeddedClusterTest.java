package dev.praetor.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EmbeddedClusterTest {

    private final HttpClient http = HttpClient.newHttpClient();

    private HttpRequest request(int port, String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private String put(int port, String path, String body) throws IOException, InterruptedException {
        return http.send(request(port, "PUT", path, body), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private String get(int port, String path) throws IOException, InterruptedException {
        return http.send(request(port, "GET", path, ""), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void advancingClockExpiresTtlCheck() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(1, List.of())) {
            int port = cluster.start(0);
            put(
                    port,
                    "/v1/agent/service/register",
                    "{\"Name\":\"web\",\"Check\":{\"TTL\":\"10s\",\"Status\":\"passing\"}}");
            cluster.settle();
            assertThat(get(port, "/v1/health/service/web?passing")).contains("\"web\"");
            cluster.advance(Duration.ofSeconds(9));
            assertThat(get(port, "/v1/health/service/web?passing")).contains("\"web\"");
            cluster.advance(Duration.ofSeconds(2));
            assertThat(get(port, "/v1/health/service/web?passing")).isEqualTo("[]");
            assertThat(get(port, "/v1/health/service/web")).contains("\"critical\"");
        }
    }

    @Test
    void advancingClockTimesOutBlockingQuery() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(1, List.of())) {
            int port = cluster.start(0);
            put(port, "/v1/kv/a", "1");
            HttpResponse<String> first =
                    http.send(request(port, "GET", "/v1/kv/a", ""), HttpResponse.BodyHandlers.ofString());
            String index = first.headers().firstValue("X-Consul-Index").orElseThrow();
            CompletableFuture<HttpResponse<String>> later = http.sendAsync(
                    request(port, "GET", "/v1/kv/a?wait=5m&index=" + index, ""), HttpResponse.BodyHandlers.ofString());
            while (!later.isDone()) {
                cluster.advance(Duration.ofMinutes(6));
            }
            assertThat(later.join().headers().firstValue("X-Consul-Index")).hasValue(index);
        }
    }

    @Test
    void clusterSurvivesLeaderLoss() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(3, List.of())) {
            List<Integer> ports = List.of(cluster.start(0), cluster.start(1), cluster.start(2));
            assertThat(put(ports.get(1), "/v1/kv/a", "1")).isEqualTo("true");
            assertThat(get(ports.get(2), "/v1/kv/a?raw")).isEqualTo("1");

            cluster.isolate(0);
            cluster.advance(Duration.ofSeconds(2));
            assertThat(put(ports.get(1), "/v1/kv/a", "2")).isEqualTo("true");
            assertThat(get(ports.get(0), "/v1/kv/a?raw&stale")).isEqualTo("1");

            cluster.heal();
            cluster.advance(Duration.ofSeconds(2));
            assertThat(get(ports.get(0), "/v1/kv/a?raw")).isEqualTo("2");

            cluster.stop(1);
            cluster.advance(Duration.ofSeconds(2));
            assertThat(put(ports.get(2), "/v1/kv/a", "3")).isEqualTo("true");
            assertThat(cluster.start(1)).isEqualTo(ports.get(1));
            cluster.advance(Duration.ofSeconds(2));
            assertThat(get(ports.get(1), "/v1/kv/a?raw&stale")).isEqualTo("3");
        }
    }

    @Test
    void resetRestoresMarkedState() throws Exception {
        List<String> configuration = List.of(
                "acl { enabled = true  tokens { initial_management = \"11111111-2222-3333-4444-555555555555\" } }",
                "service { name = \"configured\" }");
        try (EmbeddedCluster cluster = new EmbeddedCluster(1, configuration)) {
            int port = cluster.start(0);
            cluster.mark();
            put(port, "/v1/agent/service/register", "{\"Name\":\"web\",\"Check\":{\"TTL\":\"10s\"}}");
            put(port, "/v1/kv/a", "1");
            HttpResponse<String> key =
                    http.send(request(port, "GET", "/v1/kv/a", ""), HttpResponse.BodyHandlers.ofString());
            long index =
                    Long.parseLong(key.headers().firstValue("X-Consul-Index").orElseThrow());
            CompletableFuture<HttpResponse<String>> waiting = http.sendAsync(
                    request(port, "GET", "/v1/kv/a?index=" + index, ""), HttpResponse.BodyHandlers.ofString());

            cluster.reset();
            assertThat(waiting.join().statusCode()).isEqualTo(404);
            assertThat(waiting.join().headers().firstValue("X-Consul-Index").map(Long::parseLong))
                    .hasValueSatisfying(after -> assertThat(after).isGreaterThan(index));
            assertThat(get(port, "/v1/catalog/services")).contains("configured").doesNotContain("web");
            assertThat(get(port, "/v1/agent/services")).contains("configured").doesNotContain("web");
            assertThat(get(port, "/v1/catalog/nodes")).contains("server-0");
        }
    }

    @Test
    void keptServicesHaveCurrentHealthAfterReset() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(1, List.of())) {
            int port = cluster.start(0);
            cluster.mark();
            put(
                    port,
                    "/v1/agent/service/register",
                    "{\"Name\":\"web\",\"Check\":{\"TTL\":\"10s\",\"Status\":\"passing\"}}");
            put(port, "/v1/kv/a", "1");
            cluster.mark();
            put(port, "/v1/agent/check/fail/service:web", "");

            cluster.reset();
            assertThat(get(port, "/v1/health/service/web")).contains("\"critical\"");
            assertThat(get(port, "/v1/kv/a?raw")).isEqualTo("1");

            put(port, "/v1/agent/service/register", "{\"Name\":\"later\"}");
            cluster.resetData();
            assertThat(get(port, "/v1/catalog/services")).contains("web", "later");
            assertThat(get(port, "/v1/kv/a?raw")).isEqualTo("1");

            cluster.clearData();
            assertThat(get(port, "/v1/catalog/services")).contains("web", "later");
            assertThat(get(port, "/v1/kv/a?raw")).isEmpty();
        }
    }

    @Test
    void resetUndoesTtlExpiry() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(1, List.of())) {
            int port = cluster.start(0);
            put(port, "/v1/agent/service/register", "{\"Name\":\"told\",\"Check\":{\"TTL\":\"10s\"}}");
            put(port, "/v1/agent/service/register", "{\"Name\":\"silent\",\"Check\":{\"TTL\":\"10s\"}}");
            put(port, "/v1/agent/check/pass/service:told", "");
            cluster.mark();
            cluster.advance(Duration.ofSeconds(11));
            assertThat(get(port, "/v1/health/service/told?passing")).isEqualTo("[]");

            cluster.reset();
            assertThat(get(port, "/v1/health/service/told?passing")).contains("\"told\"");
            assertThat(get(port, "/v1/health/service/silent?passing")).isEqualTo("[]");
            cluster.advance(Duration.ofSeconds(11));
            assertThat(get(port, "/v1/health/service/told?passing")).isEqualTo("[]");
        }
    }

    @Test
    void invalidConfigurationErrorNamesValue() {
        try (EmbeddedCluster cluster = new EmbeddedCluster(1, List.of("{\"datacenter\": \"no good\"}"))) {
            assertThatThrownBy(() -> cluster.start(0))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("no good");
        }
    }

    /** Netty's global event executor keeps its thread for one more second. */
    @Test
    void leavesNoThreadBehind() {
        Set<Thread> before = threads();
        try (EmbeddedCluster cluster = new EmbeddedCluster(3, List.of())) {
            cluster.start(0);
            cluster.start(1);
            cluster.start(2);
            assertThat(threads()).hasSizeGreaterThan(before.size());
        }
        Set<Thread> leaked = new HashSet<>(threads());
        leaked.removeAll(before);
        leaked.removeIf(thread -> thread.getName().startsWith("globalEventExecutor") || !isStillAlive(thread));
        assertThat(leaked).isEmpty();
    }

    /** Returns whether a thread is still alive after waiting for it to exit. */
    private static boolean isStillAlive(Thread thread) {
        try {
            thread.join(5_000);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return thread.isAlive();
    }

    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.getName().startsWith("HttpClient")
                        && !thread.getName().startsWith("ForkJoinPool")
                        // The JVM starts it with the first virtual thread and never stops it.
                        && !thread.getName().equals("VirtualThread-unblocker"))
                .collect(Collectors.toSet());
    }
}
