package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the state of three durable servers, by a restore or by a snapshot from the leader, while clients watch every
 * server. Every client must see the new data, no index may go backwards, and an interrupted restore must change nothing
 * (ARCHITECTURE.md section 3).
 */
@Tag("slow")
final class ClusterRestoreTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The paths watched on each server, covering both leader reads and stale reads. */
    private static final List<String> WATCHED = List.of(
            "/v1/kv/dir/watched?raw",
            "/v1/kv/dir/watched?raw&stale",
            "/v1/kv/dir/added",
            "/v1/kv/never?stale",
            "/v1/kv/dir/?recurse",
            "/v1/kv/dir/?keys&stale",
            "/v1/session/list?stale",
            "/v1/catalog/service/web",
            "/v1/health/service/web?passing&stale");

    @TempDir
    private static Path directory;

    private static Cluster cluster;

    @BeforeAll
    static void start() throws IOException {
        List<String> settings =
                List.of("raft_snapshot_threshold = 100", "raft_trailing_logs = 100", "raft_snapshot_interval = \"1s\"");
        cluster = Cluster.start(new Layout(3, false, 0, false, 5, Map.of(), settings), directory);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    /** Resets the keys and registers an instance and a session on an external node. */
    @BeforeEach
    void resetState() {
        String first = url(cluster.servers().getFirst());
        eventually(() -> Snapshots.delete(first, "/v1/kv/?recurse").status() == 200);
        put("/v1/catalog/register", "{\"Node\": \"outside\", \"Address\": \"10.0.0.9\"}");
        put("/v1/session/create", "{\"Node\": \"outside\", \"NodeChecks\": []}");
        registerWeb(80);
        put("/v1/kv/dir/watched", "at first");
    }

    @Test
    void everyWatcherSeesARestoreSentToAFollower() {
        ServerProcess follower = follower();
        byte[] archive = Snapshots.save(url(follower));
        Map<String, String> savedBodies = bodies();
        try (Watchers watchers = Watchers.of(urls(), WATCHED)) {
            watchers.awaitBodies(savedBodies);
            put("/v1/kv/dir/watched", "later");
            put("/v1/kv/dir/added", "later");
            put("/v1/session/create", "{\"Node\": \"outside\", \"NodeChecks\": [], \"Name\": \"later\"}");
            registerWeb(81);
            watchers.awaitBodies(bodies());
            Map<String, Watcher.Seen> before = watchers.seen();
            Snapshots.Response restored = Snapshots.restore(url(follower), archive);
            assertThat(restored.status()).as(restored.text()).isEqualTo(200);
            String index = "\"ModifyIndex\":" + Snapshots.modifyIndex(url(follower), "dir/watched");
            Map<String, String> expected = new HashMap<>(savedBodies);
            expected.replaceAll(
                    (path, body) -> path.startsWith("/v1/kv/") ? body.replaceAll("\"ModifyIndex\":\\d+", index) : body);
            watchers.awaitBodiesAbove(before, expected);
            put("/v1/kv/dir/watched", "after the restore");
            watchers.awaitBodies(bodies());
            assertThat(watchers.indexRegressions()).isEmpty();
        }
    }

    @Test
    void abortedRestoreChangesNothing() throws IOException {
        ServerProcess follower = follower();
        ServerProcess leader = leader();
        try (Watchers watchers = Watchers.of(urls(), WATCHED)) {
            watchers.awaitBodies(bodies());
            Map<String, Watcher.Seen> before = watchers.seen();
            String keys = get(leader, "/v1/kv/?recurse");
            abort(follower, leader, Snapshots.ofKeys("broken", 20_000));
            for (ServerProcess server : cluster.servers()) {
                assertThat(get(server, "/v1/kv/?recurse&stale"))
                        .as(server.name())
                        .isEqualTo(keys);
            }
            assertThat(watchers.seen()).isEqualTo(before);
            Snapshots.Response restored = Snapshots.restore(url(follower), Snapshots.ofKeys("dir", 10));
            assertThat(restored.status()).as(restored.text()).isEqualTo(200);
            watchers.awaitBodiesAbove(before, bodies());
            assertThat(watchers.indexRegressions()).isEmpty();
        }
    }

    /**
     * Sends half of a snapshot to a follower and disconnects. Returns once the leader has received and discarded the
     * partial upload.
     */
    private static void abort(ServerProcess follower, ServerProcess leader, byte[] archive) throws IOException {
        InetSocketAddress http = (InetSocketAddress) follower.http();
        try (Socket socket = new Socket(http.getAddress(), http.getPort())) {
            String head = "PUT /v1/snapshot HTTP/1.1\r\nHost: x\r\nContent-Length: " + archive.length + "\r\n\r\n";
            OutputStream out = socket.getOutputStream();
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(Arrays.copyOf(archive, archive.length / 2));
            out.flush();
            eventually(() -> incomingSnapshots(leader) > 0);
        }
        eventually(() -> incomingSnapshots(leader) == 0);
    }

    /** Returns the number of snapshots that a server is receiving. */
    private static long incomingSnapshots(ServerProcess server) throws IOException {
        Path restores = server.data().resolve("restore");
        if (!Files.isDirectory(restores)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(restores)) {
            return files.count();
        }
    }

    @Test
    void restoreIsAtomicWhenTheLeaderIsKilled() throws IOException {
        ServerProcess leader = leader();
        ServerProcess follower = follower();
        byte[] archive = Snapshots.ofKeys("restored", 20_000);
        List<String> survivors = cluster.servers().stream()
                .filter(server -> server != leader)
                .map(ClusterRestoreTest::url)
                .toList();
        try (Watchers watchers = Watchers.of(survivors, WATCHED)) {
            watchers.awaitBodies(bodies());
            CompletableFuture<Void> restore =
                    CompletableFuture.runAsync(() -> Snapshots.restore(url(follower), archive));
            eventually(() -> incomingSnapshots(leader) > 0 || restore.isDone());
            leader.kill();
            eventually(restore::isDone);
            leader.start();
            cluster.awaitWritable(TIMEOUT);
            String keys = get(leader, "/v1/kv/?keys&consistent");
            assertThat(keys.split("\"restored/", -1).length - 1).isIn(0, 20_000);
            assertThat(keys.contains("\"restored/")).isNotEqualTo(keys.contains("\"dir/watched\""));
            for (ServerProcess server : cluster.servers()) {
                eventually(() -> get(server, "/v1/kv/?keys&stale").equals(keys));
            }
            watchers.awaitBodies(bodies());
            assertThat(watchers.indexRegressions()).isEmpty();
        }
    }

    @Test
    void laggingFollowerInstallsASnapshot() throws IOException {
        ServerProcess lagging = follower();
        List<String> others = cluster.servers().stream()
                .filter(server -> server != lagging)
                .map(ClusterRestoreTest::url)
                .toList();
        try (Watchers watchers = Watchers.of(others, WATCHED)) {
            watchers.awaitBodies(bodies());
            lagging.kill();
            // The log keeps all entries since the second most recent snapshot, so force two snapshots.
            for (int round = 0; round < 2; round++) {
                long written = raftStat(leader(), "commit_index");
                writeBulk();
                eventually(() -> raftStat(leader(), "last_snapshot_index") > written);
            }
            put("/v1/kv/dir/watched", "while it was down");
            String log = lagging.log();
            lagging.start();
            try (Watchers laggingWatchers = Watchers.of(List.of(url(lagging)), WATCHED)) {
                laggingWatchers.awaitBodies(bodies());
                // Until it has caught up, the follower forwards these reads.
                eventually(() -> lagging.log().substring(log.length()).contains("Installed remote snapshot"));
                put("/v1/kv/dir/watched", "once it was back");
                registerWeb(82);
                laggingWatchers.awaitBodies(bodies());
                watchers.awaitBodies(bodies());
                assertThat(laggingWatchers.indexRegressions()).isEmpty();
                assertThat(watchers.indexRegressions()).isEmpty();
            }
        }
    }

    private static void writeBulk() {
        String url = url(leader());
        IntStream.range(0, 150)
                .parallel()
                .forEach(number -> eventually(
                        () -> Snapshots.put(url, "/v1/kv/bulk/" + number, "x").status() == 200));
    }

    private static long raftStat(ServerProcess server, String metric) {
        Map<String, ?> self = Snapshots.map(
                Snapshots.json(Snapshots.get(url(server), "/v1/agent/self").body()));
        Map<String, ?> raft = Snapshots.map(Snapshots.map(self.get("Stats")).get("raft"));
        return Long.parseLong(String.valueOf(raft.get(metric)));
    }

    private static void registerWeb(int port) {
        put(
                "/v1/catalog/register",
                "{\"Node\": \"outside\", \"Address\": \"10.0.0.9\", \"Service\": {\"Service\": \"web\", \"Port\": "
                        + port + "}}");
    }

    /** Writes through the current leader, retrying while there is none. */
    private static void put(String path, String body) {
        eventually(() -> Snapshots.put(url(leader()), path, body).status() == 200);
    }

    private static String get(ServerProcess server, String path) {
        return Snapshots.get(url(server), path).text().strip();
    }

    /** Returns the leader's response bodies, by path. */
    private static Map<String, String> bodies() {
        Map<String, String> bodies = new TreeMap<>();
        WATCHED.forEach(path -> bodies.put(path, get(leader(), path)));
        return bodies;
    }

    private static ServerProcess leader() {
        return cluster.leader().orElseThrow();
    }

    private static ServerProcess follower() {
        ServerProcess leader = leader();
        return cluster.servers().stream()
                .filter(server -> server != leader)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> urls() {
        return cluster.servers().stream().map(ClusterRestoreTest::url).toList();
    }

    private static String url(ServerProcess server) {
        InetSocketAddress http = (InetSocketAddress) server.http();
        return "http://" + http.getHostString() + ":" + http.getPort();
    }

    private static void eventually(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .until(condition);
    }
}
