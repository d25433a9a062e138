package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service manager can tell a crash from a requested stop by the exit status. */
@Tag("slow")
final class FatalErrorTest {

    @TempDir
    private Path directory;

    @Test
    void aFailedLogWriteExitsWithThreeAndSigtermWithOne() {
        ExternalProgram.require("prlimit");
        try (TestAgent agent = TestAgent.durable(directory)) {
            agent.put("/v1/kv/kept", "v");
            ExternalProgram.run(
                    directory, Map.of(), "prlimit", "--pid=" + agent.process().pid(), "--fsize=200000");

            // The agent may exit before it responds.
            Throwable _ = catchThrowable(() -> agent.put("/v1/kv/large", "x".repeat(400_000)));

            assertThat(agent.awaitExit()).as(agent::log).isEqualTo(3);
            assertThat(agent.log()).contains("the Raft log in");
        }
        try (TestAgent agent = TestAgent.durable(directory)) {
            assertThat(agent.get("/v1/kv/kept?raw").body()).isEqualTo("v");
            assertThat(agent.terminate()).isEqualTo(1);
        }
    }
}
