package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.warm.WarmLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the test suite of Consul's Go API client against the packaged binary. See {@code tests/end-to-end/go-api-suite} for the
 * tests that run and the known failures. Takes several minutes, so it is skipped unless the {@code go-api-suite}
 * profile is active. {@code -Dpraetor.go.tests=REGEX} selects tests by name.
 */
@Tag("slow")
@Tag("soak")
class GoApiSuiteTest {

    private static final long TIMEOUT_MINUTES = 25;

    /** The script's exit status when the installed Go is too old. */
    private static final int NO_GO = 3;

    @TempDir
    Path directory;

    @Test
    void onlyTheExpectedTestsFail() throws IOException, InterruptedException {
        Profile.require("go-api-suite");
        ExternalProgram.require("go");
        ExternalProgram.require("bash");
        ExternalProgram.require("python3");
        try (WarmLauncher launcher = new WarmLauncher("consul", directory)) {
            runSuite(launcher.path());
        }
    }

    private void runSuite(String executable) throws IOException, InterruptedException {
        Path outputFile = directory.resolve("printed");
        ProcessBuilder builder = new ProcessBuilder(
                        Executable.root()
                                .resolve("tests/end-to-end/go-api-suite/run")
                                .toString(),
                        System.getProperty("praetor.go.tests", ""))
                .redirectErrorStream(true)
                .redirectOutput(outputFile.toFile());
        builder.environment().put("CONSUL", executable);
        Process process = builder.start();
        boolean exited = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        if (!exited) {
            process.destroy();
        }
        String report = Files.readString(outputFile);
        System.err.println(report);
        assertThat(exited)
                .as("the suite ended in time; it printed:%n%s", report)
                .isTrue();
        Prerequisites.requireInstalled(process.exitValue() != NO_GO, "go");
        assertThat(process.exitValue()).as(report).isZero();
    }
}
