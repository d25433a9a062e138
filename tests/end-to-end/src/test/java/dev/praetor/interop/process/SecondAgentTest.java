package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that is started by mistake must leave the running agent's files alone. */
@Tag("slow")
final class SecondAgentTest {

    @Test
    void changesNeitherThePidFileNorTheDataDirectory(@TempDir Path directory) throws IOException {
        Path pid = directory.resolve("agent.pid");
        Path nodeId = directory.resolve("data/node-id");
        String pidFlag = "-pid-file=" + pid;
        String dataFlag = "-data-dir=" + nodeId.getParent();
        try (TestAgent first = TestAgent.start(directory, List.of("-server", "-bootstrap", dataFlag, pidFlag))) {
            List<String> before = List.of(Files.readString(pid), Files.readString(nodeId));

            assertRefused(directory, "the data directory", dataFlag, "-node-id=11111111-2222-4333-8444-555555555555");
            assertRefused(directory, "the PID file", "-dev", pidFlag);

            assertThat(List.of(Files.readString(pid), Files.readString(nodeId))).isEqualTo(before);
            assertThat(first.get("/v1/agent/self").statusCode()).isEqualTo(200);
        }
    }

    private static void assertRefused(Path directory, String resource, String... flags) {
        try (TestAgent second = TestAgent.launch(directory, List.of(flags), Map.of())) {
            assertThat(second.awaitExit()).isEqualTo(1);
            assertThat(second.log()).contains("another agent is using " + resource);
        }
    }
}
