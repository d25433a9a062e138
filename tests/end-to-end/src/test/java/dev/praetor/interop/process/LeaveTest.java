package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LeaveTest {

    @TempDir
    private Path directory;

    private TestAgent server(String name, TestAgent... others) {
        List<String> flags = new ArrayList<>(List.of(
                "-server",
                "-bootstrap-expect=3",
                "-retry-interval=1s",
                "-node=" + name,
                "-data-dir=" + directory.resolve(name),
                "-hcl=autopilot { cleanup_dead_servers = false }",
                "-hcl=performance { leave_drain_time = \"1s\" }"));
        List.of(others).forEach(other -> flags.add("-retry-join=" + other.lanAddress()));
        return TestAgent.launch(Executable.path(), directory, flags);
    }

    private static void awaitWrite(TestAgent server) {
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> server.put("/v1/kv/a", "b").statusCode() == 200);
    }

    @Test
    void failsOnlyWhileTheClusterNeedsTheServersVote() throws IOException {
        try (TestAgent s1 = server("s1");
                TestAgent s2 = server("s2", s1);
                TestAgent s3 = server("s3", s1)) {
            for (TestAgent server : List.of(s1, s2, s3)) {
                awaitWrite(server);
            }
            String lost = Files.readString(directory.resolve("s3/node-id")).strip();
            s3.kill();

            HttpResponse<String> response = s2.put("/v1/agent/leave", "");

            assertThat(response.statusCode()).isEqualTo(500);
            assertThat(response.body()).contains("is still a Raft voter", "Keep its data directory");
            assertThat(s2.awaitExit()).isZero();
            try (TestAgent restarted = server("s2", s1)) {
                awaitWrite(s1);

                // Without the lost voter, the one that remains is a quorum.
                await().until(() ->
                        s1.delete("/v1/operator/raft/peer?id=" + lost).statusCode() == 200);
                TestAgent follower = s1.get("/v1/agent/self").body().contains("\"leader\":\"true\"") ? restarted : s1;
                assertThat(follower.put("/v1/agent/leave", "").statusCode()).isEqualTo(200);
            }
        }
    }
}
