package dev.praetor.interop.documents;

import static java.util.Objects.requireNonNull;

import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maintains, destroys and restores a cluster while applications use it. The steps are in {@code lifecycle/lifecycle.md}. */
@Tag("slow")
@Tag("soak")
final class LifecycleTest {

    @Test
    void clusterSurvivesMaintenanceAndIsRestoredFromItsBackup(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path resources = Path.of(
                requireNonNull(LifecycleTest.class.getResource("/lifecycle")).getPath());
        ExternalProgram.require("dig");
        PageRun.installEnvoy(directory);
        Files.copy(resources.resolve("workload.py"), directory.resolve("workload.py"));

        PageRun.check(
                "lifecycle.md",
                Files.readString(resources.resolve("lifecycle.md")),
                directory,
                ExpectedOutput::matches);
    }
}
