package dev.praetor.interop.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.RaftProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers a cluster whose lost majority runs a release without recovery, and lets that majority return. */
@Tag("slow")
@Tag("soak")
final class RecoveryUpgradeTest {
    @TempDir
    private Path directory;

    @Test
    void fencesLostServersThatDoNotCheckForARecovery() throws IOException {
        Profile.require("upgrade");
        Release previous = Release.beforeRecovery(directory);
        try (Server survivor = new Server("s1", directory);
                Server second = new Server("s2", directory);
                Server third = new Server("s3", directory)) {
            List<Server> lost = List.of(second, third);
            List<String> flags = List.of("-retry-join=" + survivor.lanAddress(), "-retry-interval=1s");
            survivor.start(Release.current(), flags);
            lost.forEach(server -> server.start(previous, flags));
            survivor.agent().awaitLeader();
            await().until(() -> survivor.agent().put("/v1/kv/before", "kept").statusCode() == 200);
            lost.forEach(server -> RaftProgress.awaitApplied(survivor.agent(), server.agent()));
            assertThat(survivor.agent().get("/v1/praetor/doctor").body()).contains("an earlier release on s2, s3");
            lost.forEach(server -> server.agent().kill());

            String output = ExternalProgram.run(
                    directory,
                    survivor.agent().environment(),
                    Executable.path(),
                    "operator",
                    "raft",
                    "recover",
                    "-yes");
            assertThat(output).contains("s2  " + second.id(), "Warning: writes", "Recovered. s1 is the leader");

            lost.forEach(server -> server.start(previous, flags));
            for (Server server : lost) {
                await().atMost(Duration.ofMinutes(2)).until(() -> isFenced(server));
            }
            for (Server server : lost) {
                assertThat(server.agent().put("/v1/kv/split", "").body()).contains("No cluster leader");
                assertThat(isFenced(server)).isTrue();
            }
            assertThat(survivor.agent().put("/v1/kv/after", "").statusCode()).isEqualTo(200);
            assertThat(survivor.agent().get("/v1/kv/before?raw").body()).isEqualTo("kept");
        }
    }

    private boolean isFenced(Server server) throws IOException {
        return Files.readString(directory.resolve(server.toString()).resolve("consensus/raft_meta"))
                .startsWith("term=" + Long.MAX_VALUE);
    }
}
