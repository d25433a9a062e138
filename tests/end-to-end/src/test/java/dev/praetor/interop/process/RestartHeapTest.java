package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.RaftProgress;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers with a heap of 128 MiB recover a state that fits only once, from a log that is larger than the heap. */
@Tag("slow")
@Tag("soak")
final class RestartHeapTest {
    private static final int KEYS = 120;

    @TempDir
    Path directory;

    private final List<Integer> ports = Ports.free(4);
    private final List<TestAgent> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(TestAgent::close);
    }

    @Test
    void replaysCatchesUpRestoresAndInstallsASnapshot() throws IOException, InterruptedException {
        TestAgent leader = start(0, "bootstrap = true");
        for (String version : List.of("a", "b", "c")) {
            writeAll(leader, version);
        }
        leader.kill();
        leader = start(0, "bootstrap = true");
        awaitAll(leader, "c");

        String replicaConfig = "read_replica = true, retry_join = [\"127.0.0.1:" + ports.get(1) + "\"]";
        TestAgent replica = start(1, replicaConfig);
        RaftProgress.awaitApplied(replica, leader);
        awaitAll(replica, "c");
        restoreOwnSnapshot(leader);
        awaitSnapshotAfter(replica, 0);
        // The index is reported just before the snapshot is renamed, and without it the replica would restart empty.
        Path saved = directory.resolve("s1/consensus/snapshots/snapshot_" + snapshotIndex(replica));
        await().until(() -> Files.isDirectory(saved));
        replica.kill();

        // Each restore takes a Raft snapshot, which truncates the log up to the previous one.
        writeAll(leader, "d");
        restoreOwnSnapshot(leader);
        restoreOwnSnapshot(leader);
        replica = start(1, replicaConfig);
        RaftProgress.awaitApplied(replica, leader);
        awaitAll(replica, "d");
        assertThat(replica.log()).contains("pausing reads until the Raft snapshot is loaded");
    }

    private TestAgent start(int number, String config) {
        TestAgent agent = TestAgent.withHeap(
                "128m",
                directory,
                List.of(
                        "-server",
                        "-node=s" + number,
                        "-data-dir=" + directory.resolve("s" + number),
                        "-server-port=" + ports.get(2 * number),
                        "-serf-lan-port=" + ports.get(2 * number + 1),
                        "-hcl=" + config));
        started.add(agent);
        return agent;
    }

    private static String value(String version) {
        return version.repeat(400_000);
    }

    private static void writeAll(TestAgent leader, String version) {
        for (int key = 0; key < KEYS; key++) {
            assertThat(leader.put("/v1/kv/" + key, value(version)).body().strip())
                    .isEqualTo("true");
        }
    }

    /** Writes are applied in order, so the last key changes last. */
    private static void awaitAll(TestAgent server, String version) {
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> !server.process().isAlive() || has(server, KEYS - 1, version));
        assertThat(server.process().isAlive() && has(server, 0, version))
                .as(server::log)
                .isTrue();
    }

    private static boolean has(TestAgent server, int key, String version) {
        return server.get("/v1/kv/" + key + "?stale&raw").body().equals(value(version));
    }

    private static void restoreOwnSnapshot(TestAgent leader) throws IOException, InterruptedException {
        long before = snapshotIndex(leader);
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(leader.url() + "/v1/snapshot"));
            byte[] saved = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                    .body();
            HttpResponse<String> restored = http.send(
                    request.PUT(HttpRequest.BodyPublishers.ofByteArray(saved)).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(restored.statusCode()).as(restored.body()).isEqualTo(200);
        }
        awaitSnapshotAfter(leader, before);
    }

    private static void awaitSnapshotAfter(TestAgent server, long index) {
        await().until(() -> snapshotIndex(server) > index);
    }

    private static long snapshotIndex(TestAgent server) {
        return RaftProgress.stat(server.get("/v1/agent/self").body(), "last_snapshot_index");
    }
}
