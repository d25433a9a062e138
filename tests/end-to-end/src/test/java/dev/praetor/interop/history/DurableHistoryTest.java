package dev.praetor.interop.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RaftProgress;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal on disk, across kills, damage and the replacement of a server. */
@Tag("slow")
final class DurableHistoryTest {

    private static final String HISTORY = "/v1/praetor/history?kind=key&limit=10000&since=0&stale";

    @TempDir
    private Path directory;

    private List<String> flags(String name, String... more) {
        List<String> flags = new ArrayList<>(List.of(
                "-server",
                "-node",
                name,
                "-data-dir",
                directory.resolve(name).toString(),
                "-hcl",
                "raft_snapshot_threshold = 20 raft_snapshot_interval = \"200ms\""));
        flags.addAll(List.of(more));
        return flags;
    }

    /** Writes until a Raft snapshot has truncated the log, and then some more. */
    private void writePastASnapshot(TestAgent leader, String prefix) {
        String before = snapshotIndex(leader);
        for (int write = 0; write < 30; write++) {
            assertThat(leader.put("/v1/kv/" + prefix + write % 7, "value " + write)
                            .statusCode())
                    .isEqualTo(200);
        }
        Awaitility.await().until(() -> !snapshotIndex(leader).equals(before));
        assertThat(leader.put("/v1/kv/" + prefix + "last", "value").statusCode())
                .isEqualTo(200);
    }

    private static String snapshotIndex(TestAgent agent) {
        return agent.get("/v1/agent/self").body().replaceAll("(?s).*\"last_snapshot_index\": ?\"(\\d+)\".*", "$1");
    }

    @Test
    void survivesAKillAndIsCopiedToANewOrDamagedServer() throws IOException {
        String expected;
        try (TestAgent first = TestAgent.start(directory, flags("s1", "-bootstrap"))) {
            writePastASnapshot(first, "a/");
            writePastASnapshot(first, "b/");
            expected = first.get(HISTORY).body();
            assertThat(expected.split("\"Op\"", -1)).hasSize(63);
            first.kill();
        }
        try (TestAgent first = TestAgent.start(directory, flags("s1", "-bootstrap"))) {
            assertThat(first.get(HISTORY).body()).isEqualTo(expected);
            List<String> joining = flags("s2", "-retry-join", first.lanAddress());
            try (TestAgent second = TestAgent.start(directory, joining)) {
                RaftProgress.awaitApplied(second, first);
                awaitCopy(second, expected);
                assertThat(second.log()).contains("Installed remote snapshot");
                second.kill();
            }
            Files.writeString(directory.resolve("s2/history/CURRENT"), "damaged");
            try (TestAgent second = TestAgent.launch(Executable.path(), directory, joining)) {
                RaftProgress.awaitApplied(second, first);
                awaitCopy(second, expected);
                assertThat(second.log()).contains("discarding the history journal");
            }
        }
    }

    @Test
    void survivesARecoveryWithPeersJson() throws IOException {
        String expected;
        try (TestAgent server = TestAgent.start(directory, flags("s1", "-bootstrap"))) {
            writePastASnapshot(server, "a/");
            expected = server.get(HISTORY).body();
            server.kill();
        }
        String id = Files.readString(directory.resolve("s1/node-id")).strip();
        Path peers = Files.createDirectories(directory.resolve("s1/raft")).resolve("peers.json");
        Files.writeString(peers, "[{\"id\": \"" + id + "\", \"address\": \"127.0.0.1:8300\"}]");
        try (TestAgent server = TestAgent.start(directory, flags("s1"))) {
            assertThat(peers).doesNotExist();
            assertThat(server.get(HISTORY).body()).contains("a/last").isEqualTo(expected);
        }
    }

    private static void awaitCopy(TestAgent server, String expected) {
        Awaitility.await()
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(server.get(HISTORY).body()).isEqualTo(expected));
    }
}
