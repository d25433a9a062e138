package dev.praetor.embedded;

import static dev.praetor.embedded.ApiClient.header;
import static dev.praetor.embedded.ApiClient.rows;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Server-sent events on a cluster of three servers. */
@Tag("slow")
class EventStreamsTest {

    private static final List<String> STATUSES = List.of("passing", "passing", "warning", "critical");

    private final EmbeddedCluster cluster = new EmbeddedCluster(3, List.of(ApiClient.ACLS));
    private final List<ApiClient> servers = new ArrayList<>();
    private ApiClient root;

    @BeforeEach
    void start() throws InterruptedException {
        for (int server = 0; server < 3; server++) {
            servers.add(new ApiClient(cluster.start(server), ApiClient.ROOT));
        }
        cluster.advance(Duration.ofSeconds(2));
        root = servers.get(1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void eventsAddUpToThePlainRead() throws IOException {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        String limited = root.createToken("limited", """
            key_prefix 'k/' { policy = 'read' } key_prefix 'k/1' { policy = 'deny' } \
            service 'web' { policy = 'read' } node_prefix '' { policy = 'read' } node 'n1' { policy = 'deny' }\
            """).client().token();
        List<String> paths = List.of(
                "kv/k/2",
                "kv/k/?recurse",
                "kv/?recurse&stale",
                "health/service/web",
                "health/service/web?passing",
                "health/service/web?filter=Checks.Output==o1",
                "praetor/health?dc=dc1",
                "praetor/health?passing&tag=n2&service=api&service=web");
        List<EventReader> streams = new ArrayList<>();
        List<String> tokens = List.of(ApiClient.ROOT, limited);
        for (int stream = 0; stream < 2 * paths.size(); stream++) {
            streams.add(new EventReader(anyServer(random, tokens.get(stream % 2)), paths.get(stream / 2)));
            assertThat(streams.getLast().next().name()).isEqualTo("snapshot");
        }
        for (int round = 0; round < 25; round++) {
            int resumed = random.nextInt(streams.size());
            streams.get(resumed).close();
            for (int writes = 1 + random.nextInt(5); writes > 0; writes--) {
                write(random);
            }
            streams.set(
                    resumed,
                    streams.get(resumed).resume(anyServer(random, tokens.get(resumed % 2)), paths.get(resumed / 2)));
            for (int stream = 0; stream < streams.size(); stream++) {
                String path = paths.get(stream / 2).replace("&stale", "");
                ApiClient plain = new ApiClient(root.port(), tokens.get(stream % 2));
                // The servers register themselves in the background, so a stream may skip the result of one read.
                while (!streams.get(stream).rows().equals(Set.copyOf(rows(plain.get(path))))) {
                    assertThat(streams.get(stream).next().name())
                            .as("%s with seed %d", path, seed)
                            .isIn("delta", "snapshot");
                }
            }
        }
    }

    private ApiClient anyServer(Random random, String token) {
        return new ApiClient(servers.get(random.nextInt(3)).port(), token);
    }

    private void write(Random random) {
        String key = (random.nextInt(8) == 0 ? "vault/" : "k/") + random.nextInt(4);
        String node = "n" + random.nextInt(4);
        String service = random.nextBoolean() ? "web" : "api";
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> root.put("kv/" + key, "v" + random.nextInt(3));
            case 3 -> root.delete("kv/" + (random.nextInt(4) == 0 ? "k/?recurse" : key));
            case 4 ->
                root.put(
                        "catalog/deregister",
                        "{\"Node\": \"%s\", \"%s\": \"%s\"}"
                                .formatted(node, random.nextBoolean() ? "ServiceID" : "CheckID", service));
            default -> root.register(node, service, STATUSES.get(random.nextInt(4)), "o" + random.nextInt(2));
        }
    }

    @Test
    void deltaHoldsOnlyTheChangedRowsOfAWholeTransaction() throws IOException {
        root.put("kv/k/same", "v");
        root.put("kv/k/gone", "v");
        try (EventReader stream = new EventReader(root, "kv/k/?recurse")) {
            assertThat(stream.next().list("Put")).hasSize(2);
            root.put("txn", """
                [{"KV": {"Verb": "set", "Key": "k/new"}}, {"KV": {"Verb": "delete", "Key": "k/gone"}}]\
                """);
            EventReader.Event delta = stream.next();
            assertThat(delta.name()).isEqualTo("delta");
            assertThat(delta.id()).isEqualTo(header(root.get("kv/k/?recurse"), "X-Consul-Index"));
            assertThat(delta.list("Put")).isEqualTo(rows(root.get("kv/k/new")));
            assertThat(delta.list("Delete")).isEqualTo(List.of(Map.of("Key", "k/gone")));
        }
    }

    @Test
    void resumesWithNothingADeltaOrASnapshot() throws Exception {
        root.register("n1", "web", "passing", "");
        String id = header(root.register("n2", "web", "passing", ""), "X-Praetor-Index");
        try (EventReader unchanged = new EventReader(servers.get(2), "health/service/web", id)) {
            cluster.advance(Duration.ofSeconds(16));
            assertThat(unchanged.nextOrComment().name()).isEqualTo("comment");
        }
        root.register("n2", "web", "passing", "only the output");
        try (EventReader changed = new EventReader(root, "health/service/web", id)) {
            EventReader.Event delta = changed.next();
            assertThat(delta.name()).isEqualTo("delta");
            assertThat(delta.list("Put")).isEqualTo(rows(root.get("health/service/web?tag=n2")));
        }
        try (EventReader future = new EventReader(root, "health/service/web", "99999")) {
            assertThat(future.next().name()).isEqualTo("snapshot");
        }
    }

    @Test
    void sendsASnapshotAfterARestore() throws Exception {
        String id = header(root.put("kv/a", "old"), "X-Praetor-Index");
        cluster.mark();
        root.put("kv/a", "new");
        try (EventReader stream = new EventReader(root, "kv/a")) {
            stream.next();
            cluster.resetData();
            assertThat(stream.next().name()).isEqualTo("snapshot");
            assertThat(stream.rows()).isEqualTo(Set.copyOf(rows(root.get("kv/a"))));
        }
        try (EventReader resumed = new EventReader(root, "kv/a", id)) {
            assertThat(resumed.next().name()).isEqualTo("snapshot");
        }
    }

    @Test
    void narrowedTokenLosesItsStreams() throws IOException {
        ApiClient.Token token = root.createToken("reader", "key_prefix 'k/' { policy = 'read' }");
        root.put("kv/k/a", "v");
        String id = header(root.put("kv/k/b", "v"), "X-Praetor-Index");
        String permissions = header(token.client().get("praetor/history"), "X-Praetor-Permissions");
        try (EventReader key = new EventReader(token.client(), "kv/k/b");
                EventReader prefix = new EventReader(token.client(), "kv/k/?recurse");
                EventReader health = new EventReader(token.client(), "praetor/health");
                EventReader history = new EventReader(token.client(), "praetor/history")) {
            key.next();
            health.next();
            assertThat(prefix.next().list("Put")).hasSize(2);

            // An edit that leaves the permissions as they were ends nothing.
            root.changeRules(token, "key_prefix 'k/'  { policy = 'read' }");
            root.put("kv/k/a", "edited");
            assertThat(prefix.next().name()).isEqualTo("delta");
            assertThat(history.next().data()).contains("k/a");

            root.changeRules(token, "key 'k/a' { policy = 'read' }");
            for (EventReader stream : List.of(key, prefix, health, history)) {
                stream.assertFails(403);
            }
            try (EventReader resumed = prefix.resume(token.client(), "kv/k/?recurse");
                    EventReader denied = new EventReader(token.client(), "kv/k/b", id)) {
                assertThat(resumed.next().name()).isEqualTo("snapshot");
                assertThat(resumed.rows()).isEqualTo(Set.copyOf(rows(root.get("kv/k/a"))));
                assertThat(denied.status()).isEqualTo(403);
            }
        }
        assertThat(header(token.client().get("praetor/history"), "X-Praetor-Permissions"))
                .isNotEqualTo(permissions);
    }

    @Test
    void historyStreamResumesWithoutAGapBeforeItsFirstEvent() throws Exception {
        String path = "praetor/history?kind=key&prefix=app/";
        try (EventReader first = new EventReader(root, path)) {
            assertThat(first.nextOrComment().name()).isEqualTo("comment");
            String missed = header(root.put("kv/app/missed", "v"), "X-Praetor-Index");
            try (EventReader resumed = first.resume(root, path)) {
                assertNextWrite(resumed, missed);
            }
        }
    }

    @Test
    void historyHeartbeatsMoveTheResumePointPastUnselectedWrites() throws Exception {
        String since = header(root.put("kv/app/a", "v"), "X-Praetor-Index");
        String selected = header(root.put("kv/app/b", "v"), "X-Praetor-Index");
        long unselected = Long.parseLong(header(root.put("kv/other", "v"), "X-Praetor-Index"));
        try (EventReader stream = new EventReader(root, "praetor/history?kind=key&prefix=app/", since)) {
            assertNextWrite(stream, selected);
            cluster.advance(Duration.ofSeconds(15));
            assertThat(Long.parseLong(stream.nextOrComment().id())).isGreaterThanOrEqualTo(unselected);
        }
    }

    @Test
    void historyStreamDeliversARestoreOrEnds() throws Exception {
        String since = header(root.put("kv/a", "old"), "X-Praetor-Index");
        byte[] snapshot = servers.get(leader()).saveSnapshot();
        String written = header(root.put("kv/a", "new"), "X-Praetor-Index");
        servers.get(leader()).restoreSnapshot(snapshot);
        String later = header(root.put("kv/a", "later"), "X-Praetor-Index");
        try (EventReader keys = new EventReader(root, "praetor/history?kind=key", since);
                EventReader all = new EventReader(root, "praetor/history?kind=key,restore", since)) {
            assertNextWrite(keys, written);
            keys.assertFails(410);
            assertNextWrite(all, written);
            assertThat(all.next().data()).contains("\"Kind\":\"restore\"");
            assertNextWrite(all, later);
        }
        assertThat(rows(root.get("praetor/history?kind=key&since=" + since))).hasSize(2);
    }

    @Test
    void deletedTokenLosesItsStreams() throws IOException {
        ApiClient.Token token = root.createToken("reader", "key_prefix 'k/' { policy = 'read' }");
        try (EventReader keys = new EventReader(token.client(), "kv/k/?recurse");
                EventReader health = new EventReader(token.client(), "praetor/health");
                EventReader history = new EventReader(token.client(), "praetor/history")) {
            assertThat(keys.next().data()).isEqualTo("{\"Put\":[],\"Delete\":[]}");
            health.next();
            root.put("kv/hidden", "v");
            root.put("kv/k/a", "v");
            keys.next();
            assertThat(history.next().data()).contains("k/a").doesNotContain("hidden");
            root.delete("acl/token/" + token.accessor());
            keys.assertFails(403);
            health.assertFails(403);
            history.assertFails(403);
        }
    }

    @Test
    void stalledClientSkipsToASnapshot() throws IOException {
        ApiClient leader = servers.getFirst();
        try (EventReader stalled = new EventReader(leader, "kv/vault/large");
                EventReader reading = new EventReader(leader, "kv/vault/large")) {
            stalled.next();
            reading.next();
            // More than the socket buffers and the connection's queue hold.
            int writes = 60;
            for (int write = 0; write < writes; write++) {
                leader.put("kv/vault/large", write + "x".repeat(300_000));
                assertThat(reading.next().name()).isEqualTo("delta");
            }
            List<String> events = new ArrayList<>();
            while (!stalled.rows().equals(reading.rows())) {
                events.add(stalled.next().name());
            }
            assertThat(events).hasSizeLessThan(writes).endsWith("snapshot");
        }
    }

    @Test
    void historySendsOneEventPerIndexHoweverLarge() throws IOException {
        String since = header(root.put("kv/before", "v"), "X-Praetor-Index");
        String operations = IntStream.range(0, 100)
                .mapToObj(key -> "{\"KV\": {\"Verb\": \"set\", \"Key\": \"k/#/" + key + "\"}}")
                .collect(Collectors.joining(",", "[", "]"));
        for (String folder : List.of("a", "b", "c")) {
            root.put("txn", operations.replace("#", folder));
        }
        root.delete("kv/k/?recurse");
        try (EventReader stream = new EventReader(root, "praetor/history?kind=key&since=" + since)) {
            for (int records : List.of(100, 100, 100, 300)) {
                assertThat((List<?>) ApiClient.json(stream.next().data())).hasSize(records);
            }
        }
    }

    @Test
    void streamsDeliverEveryWriteOnceWhileLeadersAreKilled() throws Exception {
        String path = "praetor/history?kind=key&prefix=k/";
        int connected = 0;
        EventReader history = new EventReader(servers.get(connected), path);
        int key = 0;
        for (int kill = 0; kill < 4; kill++) {
            int leader = leader();
            ApiClient survivor = servers.get((leader + 1) % 3);
            List<String> acknowledged = new ArrayList<>();
            try (EventReader surviving = new EventReader(survivor, "kv/k/?recurse")) {
                surviving.next();
                for (int write = 0; write < 6; write++) {
                    if (write == 3) {
                        // The reader is one event in, with two unread.
                        assertNextWrite(history, acknowledged.removeFirst());
                        cluster.stop(leader);
                        cluster.advance(Duration.ofSeconds(3));
                    }
                    acknowledged.add(header(survivor.put("kv/k/" + key++, "v"), "X-Praetor-Index"));
                }
                cluster.advance(Duration.ofSeconds(3));
                if (connected == leader) {
                    connected = (leader + 1) % 3;
                    history = history.resume(survivor, path);
                }
                for (String index : acknowledged) {
                    assertNextWrite(history, index);
                }
                while (surviving.rows().size() < key) {
                    assertThat(surviving.next().name()).isEqualTo("delta");
                }
            }
            cluster.start(leader);
            cluster.advance(Duration.ofSeconds(2));
        }
        history.close();
    }

    @Test
    void reportsAnOutageInAComment() throws Exception {
        try (EventReader stream = new EventReader(root, "kv/a")) {
            stream.next();
            cluster.stop(0);
            cluster.stop(2);
            cluster.advance(Duration.ofSeconds(12));
            assertThat(stream.nextOrComment().data()).isEqualTo("unavailable");
        }
    }

    @Test
    void missingRecordsAreNeverSilent() throws Exception {
        try (EmbeddedCluster single = new EmbeddedCluster(1, List.of("history { enabled = false }"))) {
            ApiClient client = new ApiClient(single.start(0), "");
            String id = header(client.put("kv/a", "old"), "X-Praetor-Index");
            try (EventReader live = new EventReader(client, "praetor/history")) {
                client.put("kv/a", "new");
                single.advance(Duration.ofSeconds(17));
                live.assertFails(410);
            }
            try (EventReader history = new EventReader(client, "praetor/history", id);
                    EventReader key = new EventReader(client, "kv/a", id)) {
                assertThat(history.status()).isEqualTo(410);
                assertThat(key.next().name()).isEqualTo("snapshot");
            }
        }
    }

    private static void assertNextWrite(EventReader history, String index) throws IOException {
        EventReader.Event event = history.next();
        assertThat(event.name() + " " + event.id()).as(event.data()).isEqualTo("changes " + index);
        assertThat((List<?>) ApiClient.json(event.data())).hasSize(1);
    }

    private int leader() {
        return IntStream.range(0, 3)
                .filter(server -> servers.get(server).get("agent/self").body().matches("(?s).*\"leader\": ?\"true\".*"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void rejectsWhatCannotStream() throws IOException {
        for (String path : List.of(
                "kv/a?at=0s",
                "kv/a?keys",
                "kv/a?recurse&limit=1",
                "praetor/health?count",
                "praetor/history?until=0s")) {
            try (EventReader stream = new EventReader(root, path)) {
                assertThat(stream.status()).as(path).isEqualTo(400);
            }
        }
        try (EventReader stream = new EventReader(root, "kv/a", "yesterday")) {
            assertThat(stream.status()).isEqualTo(400);
        }
        HttpRequest future = root.request("praetor/history")
                .header("Accept", "text/event-stream")
                .header("Last-Event-ID", "99999")
                .build();
        assertThat(ApiClient.HTTP
                        .sendAsync(future, HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body())
                .endsWith("index 99999 belongs to a history that was lost");
    }
}
