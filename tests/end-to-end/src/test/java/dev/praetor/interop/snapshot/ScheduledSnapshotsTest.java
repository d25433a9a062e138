package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ScheduledSnapshotsTest {

    private static final String STATUS = "/v1/praetor/backup";
    private static final String SAVED = "(?s).*\"LastSuccess\": ?\".*";

    @TempDir
    private Path directory;

    private Path backups() {
        return directory.resolve("backups");
    }

    private String schedule(String interval) {
        return "-hcl=snapshot_agent { embedded = true, snapshot { interval = \"%s\", retain = 0 }, local_storage { path = \"%s\" } }"
                .formatted(interval, backups());
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> files = Files.isDirectory(backups()) ? Files.list(backups()) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void killDuringASaveLeavesNoPartialSnapshot() throws IOException {
        String sameCluster = "-node-id=11111111-2222-3333-4444-555555555555";
        // A kill can land between two saves, so repeat until one has interrupted a save.
        for (int round = 0; round < 10 && files(".partial").isEmpty(); round++) {
            try (TestAgent agent = TestAgent.start(directory, List.of("-dev", sameCluster, schedule("100ms")))) {
                assertThat(Snapshots.restore(agent.url(), Snapshots.ofKeys("k", 40_000))
                                .status())
                        .isEqualTo(200);
                await().pollInterval(Duration.ofMillis(1))
                        .until(() -> files(".partial").stream()
                                .anyMatch(file -> file.toFile().length() > 0));
                agent.kill();
            }
        }
        assertThat(files(".partial")).hasSize(1);
        assertThat(files(".snap"))
                .isNotEmpty()
                .allSatisfy(file -> ArchiveReader.read(Files.newInputStream(file), _ -> {}));

        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", sameCluster, schedule("1h")))) {
            agent.put("/v1/kv/a", "an empty cluster saves nothing next to older snapshots");
            await().until(() -> agent.get(STATUS).body().matches(SAVED));
            assertThat(files(".partial")).isEmpty();
        }
    }

    @Test
    void rebuiltClusterSavesNothingUntilItIsRestored() throws IOException {
        Path real = Files.createDirectory(backups()).resolve("consul-1000000000000000000.snap");
        Files.write(real, Snapshots.ofKeys("k", 0));
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", schedule("100ms")))) {
            await().until(() -> agent.get(STATUS).body().contains("the cluster is empty"));
            assertThat(files("")).containsExactly(real);

            assertThat(Snapshots.restore(agent.url(), Files.readAllBytes(real)).status())
                    .isEqualTo(200);
            await().until(() -> agent.get(STATUS).body().matches(SAVED));
        }
    }

    @Test
    void onlyTheLeaderSavesAndTheNextOneContinuesTheSchedule() throws IOException {
        try (TestAgent first = server("s1", List.of(schedule("1h")));
                TestAgent second = server(
                        "s2", List.of("-retry-join=" + first.lanAddress(), "-retry-interval=200ms", schedule("1h")))) {
            second.awaitLeader();
            await().until(() -> second.get(STATUS).body().matches(SAVED));
            String status = second.get(STATUS).body();
            String leader = second.get("/v1/status/leader").body();

            await().until(() ->
                    second.post("/v1/operator/raft/transfer-leader", "").statusCode() == 200);
            await().until(
                            () -> second.get("/v1/status/leader").body(),
                            now -> now.contains(":") && !now.equals(leader));
            assertThat(second.put("/v1/kv/a", "b").statusCode()).isEqualTo(200);

            assertThat(second.get(STATUS).body()).isEqualTo(status);
            assertThat(files("")).hasSize(1);
        }
    }

    @Test
    void leaderRunsAFollowersScheduleUntilItsBlockIsRemoved() {
        try (TestAgent leader = TestAgent.start(
                directory, List.of("-server", "-bootstrap", "-node=s1", "-data-dir=" + directory.resolve("s1")))) {
            List<String> flags = new ArrayList<>(List.of(
                    "-server",
                    "-node=s2",
                    "-data-dir=" + directory.resolve("s2"),
                    "-retry-join=" + leader.lanAddress(),
                    schedule("1h")));
            try (TestAgent follower = TestAgent.launch(Executable.path(), directory, flags)) {
                await().until(() -> leader.get(STATUS).body().matches(SAVED));
                assertThat(follower.put("/v1/agent/leave", "").statusCode()).isEqualTo(200);
            }
            assertThat(leader.get(STATUS).body()).matches(SAVED);

            flags.removeLast();
            try (TestAgent _ = TestAgent.launch(Executable.path(), directory, flags)) {
                await().until(() -> leader.get(STATUS).body().strip().equals("[]"));
            }
        }
    }

    private TestAgent server(String name, List<String> flags) {
        List<String> all = new ArrayList<>(List.of(
                "-server",
                "-bootstrap-expect=2",
                "-node=" + name,
                "-data-dir=" + directory.resolve(name),
                "-hcl=performance { raft_multiplier = 5 }"));
        all.addAll(flags);
        return TestAgent.launch(Executable.path(), directory, all);
    }

    @Tag("consul")
    @Test
    void scheduledSnapshotRestoresIntoConsul() throws IOException {
        RealConsul executable = RealConsul.require();
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", schedule("200ms")));
                TestAgent consul = TestAgent.start(executable, directory, List.of("-dev"))) {
            await().until(() -> agent.get(STATUS).body().matches(SAVED));
            agent.put("/v1/kv/a", "scheduled");
            // The next file may come from a save that began before the write.
            int before = files(".snap").size();
            await().until(() -> files(".snap").size() >= before + 2);

            Snapshots.Response restored = Snapshots.restore(
                    consul.url(), Files.readAllBytes(files(".snap").getLast()));

            assertThat(restored.status()).as(restored.text()).isEqualTo(200);
            assertThat(consul.get("/v1/kv/a?raw").body()).isEqualTo("scheduled");
        }
    }
}
