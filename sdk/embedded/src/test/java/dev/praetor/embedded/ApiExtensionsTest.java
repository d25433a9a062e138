package dev.praetor.embedded;

import static dev.praetor.embedded.ApiClient.header;
import static dev.praetor.embedded.ApiClient.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Paging, counts, write indexes, key TTLs and the health of all services, through a follower's HTTP API. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ApiExtensionsTest {

    private final EmbeddedCluster cluster = new EmbeddedCluster(3, List.of(ApiClient.ACLS));
    private ApiClient root;
    private ApiClient limited;

    @BeforeAll
    void start() throws InterruptedException {
        cluster.start(0);
        cluster.start(1);
        root = new ApiClient(cluster.start(2), ApiClient.ROOT);
        cluster.advance(Duration.ofSeconds(2));
        limited = root.createToken("limited", """
            key_prefix 'p/' { policy = 'read' } key_prefix 'p/b/secret' { policy = 'deny' } \
            key_prefix 'p/z' { policy = 'deny' } service 'web' { policy = 'read' } \
            node_prefix '' { policy = 'read' }\
            """).client();
        for (String key : List.of(
                "p",
                "p/a",
                "p/a%20b",
                "p/b/1",
                "p/b/secret",
                "p/b/x/y",
                "p/c/1",
                "p/c/2",
                "p/d%E2%82%AC",
                "p/e",
                "p/z",
                "q")) {
            root.put("kv/" + key, "v");
        }
        for (String node : List.of("n2", "N3", "n1")) {
            root.register(node, "web", node.equals("n2") ? "warning" : "passing", "");
            root.register(node, "api", "passing", "");
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void pagesAndCountsMatchThePlainRead() {
        for (ApiClient client : List.of(root, limited)) {
            for (String path : List.of(
                    "kv/p/?recurse",
                    "kv/p/?keys",
                    "kv/p/?keys&separator=/",
                    "kv/p/b?keys&separator=/",
                    "kv/none?recurse",
                    "praetor/health?dc=dc1",
                    "praetor/health?passing&service=web&service=api")) {
                List<?> all = rows(client.get(path));
                assertThat(client.get(path + "&count").body())
                        .isEqualToIgnoringWhitespace("{\"Count\":" + all.size() + "}");
                for (int limit : List.of(1, 2, 3, 100)) {
                    assertThat(pages(client, path, limit))
                            .as("%s by %d", path, limit)
                            .isEqualTo(all);
                }
            }
        }
    }

    /** Fails if a cursor leads to an empty page, which would reveal hidden rows. */
    private static List<Object> pages(ApiClient client, String path, int limit) {
        List<Object> rows = new ArrayList<>();
        String after = "";
        do {
            HttpResponse<String> page = client.get(path + "&limit=" + limit + "&after=" + after);
            assertThat(rows(page).size()).isBetween(after.isEmpty() ? 0 : 1, limit);
            rows.addAll(rows(page));
            after = header(page, "X-Praetor-Next");
        } while (!after.isEmpty());
        return rows;
    }

    @Test
    void hiddenKeysAppearInNoCountOrCursor() {
        assertThat(limited.get("kv/p/b/?keys&count").body()).isEqualToIgnoringWhitespace("{\"Count\":2}");
        assertThat(header(limited.get("kv/p/b/?keys&limit=1"), "X-Praetor-Next"))
                .isEqualTo("p/b/1");
        assertThat(limited.get("praetor/history?kind=key&prefix=p/b/&count&limit=1")
                        .body())
                .isEqualToIgnoringWhitespace("{\"Count\":2}");
        assertThat(root.get("praetor/history?kind=key&prefix=p/b/&count").body())
                .isEqualToIgnoringWhitespace("{\"Count\":3}");
    }

    @Test
    void allHealthJoinsTheServicesInOrder() {
        List<Object> expected = new ArrayList<>();
        for (String service : List.of("api", "web")) {
            expected.addAll(rows(root.get("health/service/" + service)));
        }
        assertThat(rows(root.get("praetor/health?service=WEB&service=api&service=web")))
                .isEqualTo(expected);
        assertThat(rows(limited.get("praetor/health"))).isEqualTo(expected.subList(3, 6));
        assertThat(rows(root.get("praetor/health?tag=n1&filter=Service.Service==api")))
                .isEqualTo(expected.subList(0, 1));
    }

    @Test
    void readsPagesAndHealthInThePast() {
        root.put("kv/past/1", "v");
        root.put("kv/past/2", "v");
        String at = header(root.register("n9", "past", "passing", ""), "X-Praetor-Index");
        List<?> keys = rows(root.get("kv/past/?recurse"));
        List<?> health = rows(root.get("praetor/health"));
        root.delete("kv/past/?recurse");
        root.put("catalog/deregister", "{\"Node\": \"n9\"}");
        assertThat(pages(root, "kv/past/?recurse&at=" + at, 1)).hasSize(2).isEqualTo(keys);
        assertThat(pages(root, "praetor/health?at=" + at, 2)).isEqualTo(health);
    }

    @Test
    void everyKindOfWriteReportsItsIndex() {
        List<HttpResponse<String>> writes = List.of(
                root.put("kv/index", "v"),
                root.put("kv/index?ttl=1h", "w"),
                root.delete("kv/index"),
                root.put("txn", "[{\"KV\": {\"Verb\": \"set\", \"Key\": \"index\"}}]"),
                root.register("n8", "index", "passing", ""),
                root.put("catalog/deregister", "{\"Node\": \"n8\"}"),
                root.put("config", "{\"Kind\": \"service-defaults\", \"Name\": \"a\"}"),
                root.put("praetor/config", "[{\"Kind\": \"service-defaults\", \"Name\": \"b\"}]"),
                root.delete("config/service-defaults/a"));
        List<Long> indexes = writes.stream()
                .map(write -> Long.valueOf(header(write, "X-Praetor-Index")))
                .toList();
        assertThat(indexes).isSorted().doesNotHaveDuplicates();
        assertThat(header(root.get("kv/index?stale&min-index=" + indexes.getLast()), "X-Consul-Index"))
                .isEqualTo(indexes.get(3).toString());
    }

    @Test
    void minIndexOfALostHistoryGetsTheCurrentResult() throws InterruptedException {
        CompletableFuture<HttpResponse<String>> read = ApiClient.HTTP.sendAsync(
                root.request("health/service/web?cached&min-index=99999").build(),
                HttpResponse.BodyHandlers.ofString());
        while (!read.isDone()) {
            cluster.advance(Duration.ofSeconds(1));
        }
        assertThat(read.join().statusCode()).isEqualTo(200);
    }

    @Test
    void registrationWithATrailingSlashGetsAdvice() {
        HttpResponse<String> response = ApiClient.HTTP
                .sendAsync(
                        root.request("agent/service/register/")
                                .PUT(HttpRequest.BodyPublishers.ofString("{}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.body()).isEqualTo("method PUT not allowed; remove the path's trailing slash");
    }

    @Test
    void keyExpiresWithTheCauseTtl() throws InterruptedException {
        root.put("kv/ttl?ttl=3s&cas=0", "v");
        assertThat(Instant.parse(header(root.get("kv/ttl?raw"), "X-Praetor-Expires")))
                .isAfter(Instant.EPOCH);
        assertThat(header(root.get("kv/q"), "X-Praetor-Expires")).isEmpty();
        cluster.advance(Duration.ofSeconds(4));
        assertThat(root.get("kv/ttl").statusCode()).isEqualTo(404);
        assertThat(root.get("praetor/history?name=ttl&limit=1").body())
                .containsIgnoringWhitespaces("\"Op\":\"delete\"", "\"Cause\":\"ttl\"");
    }

    @Test
    void rejectsInvalidParameters() {
        for (String query :
                List.of("ttl", "ttl=999ms", "ttl=8761h", "ttl=soon", "ttl=5s&acquire=x", "ttl=5s&release=x")) {
            assertThat(root.send("PUT", "kv/bad?" + query, "").statusCode())
                    .as(query)
                    .isEqualTo(400);
        }
        for (String query : List.of("limit=0", "limit=10001", "limit=-1", "limit", "after=~!", "min-index=x")) {
            for (String path : List.of("kv/p?keys&", "kv/p?recurse&", "praetor/health?")) {
                assertThat(root.get(path + query).statusCode()).as(path + query).isEqualTo(400);
            }
        }
    }
}
