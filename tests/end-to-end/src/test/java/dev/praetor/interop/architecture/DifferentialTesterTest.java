package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the differential tester's own tests, which check that it reports invented bugs. They start no agent. */
final class DifferentialTesterTest {

    @Test
    void reportsInventedBugs(@TempDir Path directory) {
        ExternalProgram.require("python3");
        String tester =
                Executable.root().resolve("tests/end-to-end/differential").toString();

        String output = ExternalProgram.run(directory, Map.of(), "python3", "-Bm", "unittest", "discover", tester);

        assertThat(output).containsPattern("Ran [1-9]\\d* tests");
    }
}
