package dev.praetor.interop.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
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
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that saw a write which the cluster then lost is told so, however the cluster was brought back. */
@Tag("slow")
final class LostWritesTest {

    private static final String HISTORY = "/v1/praetor/history?kind=key";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private String keptIndex = "";
    private String lostIndex = "";
    private String lostCursor = "";

    @AfterEach
    void close() {
        http.shutdownNow();
    }

    @Test
    void lostIndexesAreNeverUsedAgain() throws Exception {
        Path snapshot = loseWrites();
        copy(directory.resolve("survivor"), directory.resolve("copy"));

        try (TestAgent server = TestAgent.launch(Executable.path(), directory, flags("survivor", "survivor"))) {
            String lost = "{\"Lost\": [\"" + nodeId("s1") + "\", \"" + nodeId("s2") + "\"]}";
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    server.put("/v1/praetor/recover", lost).body())
                            .contains("Snapshot"));
            assertReportsTheLoss(server);
            assertContinuesFromTheKeptWrite(server);
        }

        Files.writeString(
                directory.resolve("copy/raft/peers.json"),
                "[{\"id\": \"" + nodeId("survivor") + "\", \"address\": \"127.0.0.1:8300\"}]");
        try (TestAgent server = TestAgent.start(directory, flags("survivor", "copy"))) {
            assertReportsTheLoss(server);
            assertContinuesFromTheKeptWrite(server);
        }

        try (TestAgent server = TestAgent.dev(directory)) {
            HttpRequest restore = HttpRequest.newBuilder(URI.create(server.url() + "/v1/snapshot"))
                    .PUT(HttpRequest.BodyPublishers.ofFile(snapshot))
                    .build();
            assertThat(http.send(restore, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
            assertReportsTheLoss(server);
        }
    }

    /** Leaves one of three servers, which lacks the last writes. Returns a snapshot that lacks them too. */
    private Path loseWrites() throws Exception {
        Path snapshot = directory.resolve("backup.snap");
        try (TestAgent leader = TestAgent.start(directory, flags("s1", "s1", "-bootstrap"));
                TestAgent follower = TestAgent.start(directory, flags("s2", "s2", "-retry-join", leader.lanAddress()));
                TestAgent survivor =
                        TestAgent.start(directory, flags("survivor", "survivor", "-retry-join", leader.lanAddress()))) {
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> leader.get("/v1/status/peers").body().split(",", -1).length == 3);
            keptIndex = write(leader, "kept");
            RaftProgress.awaitApplied(survivor, leader);
            http.send(request(leader, "/v1/snapshot").build(), HttpResponse.BodyHandlers.ofFile(snapshot));
            survivor.kill();
            for (int number = 0; number < 20; number++) {
                lostIndex = write(leader, "lost/" + number);
            }
            lostCursor = header(leader.get(HISTORY + "&limit=1"), "X-Praetor-Next");
            leader.kill();
            follower.kill();
        }
        return snapshot;
    }

    private void assertReportsTheLoss(TestAgent server) throws Exception {
        // Enough writes to pass the lost index, if indexes simply continued.
        for (int number = 0; number < 60; number++) {
            write(server, "new/" + number);
        }
        for (String path : List.of(
                HISTORY + "&since=" + lostIndex,
                HISTORY + "&until=" + lostIndex,
                HISTORY + "&after=" + lostCursor,
                "/v1/kv/?recurse&at=" + lostIndex)) {
            HttpResponse<String> response = server.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(410);
            String oldest = response.headers().firstValue("X-Praetor-Oldest").orElseThrow();
            assertThat(server.get(HISTORY + "&since=" + oldest).body()).contains("\"new/0\"");
        }
        assertThat(server.put("/v1/praetor/rollback?kind=key&prefix=new/&to=" + lostIndex, "")
                        .statusCode())
                .isEqualTo(410);
        assertThat(resume(server, HISTORY, lostIndex).statusCode()).isEqualTo(410);
        try (Stream<String> lines = resume(server, "/v1/kv/?recurse", lostIndex).body()) {
            assertThat(lines.findFirst()).contains("event: snapshot");
        }
        assertThat(server.get("/v1/kv/kept?raw").body()).isEqualTo("value");
    }

    private void assertContinuesFromTheKeptWrite(TestAgent server) throws Exception {
        try (Stream<String> lines = resume(server, HISTORY, keptIndex).body()) {
            assertThat(lines.filter(line -> line.startsWith("data:"))
                            .findFirst()
                            .orElseThrow())
                    .contains("\"new/0\"");
        }
        assertThat(server.get(HISTORY).body()).contains("\"kept\"");
        assertThat(server.get("/v1/praetor/history?kind=restore").body()).contains("\"recovery\"");
    }

    private HttpResponse<Stream<String>> resume(TestAgent server, String path, String lastEventId) throws Exception {
        return http.send(
                request(server, path)
                        .header("Accept", "text/event-stream")
                        .header("Last-Event-ID", lastEventId)
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
    }

    private static HttpRequest.Builder request(TestAgent server, String path) {
        return HttpRequest.newBuilder(URI.create(server.url() + path));
    }

    private static String write(TestAgent server, String key) {
        return header(server.put("/v1/kv/" + key, "value"), "X-Praetor-Index");
    }

    private static String header(HttpResponse<String> response, String name) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.headers().firstValue(name).orElseThrow();
    }

    private List<String> flags(String node, String data, String... more) {
        Stream<String> common = Stream.of(
                "-server",
                "-node",
                node,
                "-data-dir",
                directory.resolve(data).toString(),
                "-hcl",
                "autopilot { server_stabilization_time = \"100ms\" }",
                // A busy machine must not cause an election, which would fail a write.
                "-hcl",
                "performance { raft_multiplier = 5 }");
        return Stream.concat(common, Stream.of(more)).toList();
    }

    private String nodeId(String data) throws IOException {
        return Files.readString(directory.resolve(data).resolve("node-id")).strip();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
