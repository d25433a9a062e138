package dev.praetor.interop.documents;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.upgrade.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the Debian package and the image on an emulated Debian machine. See
 * docs/internals/fault-tests.md#tests-on-a-virtual-machine.
 */
@Tag("slow")
@Tag("soak")
@Timeout(value = 90, unit = TimeUnit.MINUTES)
final class VirtualMachineTest {

    private static final Path RESOURCES =
            Executable.root().resolve("tests/end-to-end/src/test/resources/virtual-machine");
    private static final Duration LIMIT = Duration.ofHours(1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeEach
    void buildBaseSystem() throws IOException {
        Profile.require("packages");
        Prerequisites.assume("root".equals(System.getProperty("user.name")), "this test needs root");
        List.of("qemu-system-x86_64", "mmdebstrap", "ssh", "jq").forEach(ExternalProgram::require);
        String output = script("base-system.sh");
        Files.createSymbolicLink(
                directory.resolve("base-system"),
                Path.of(output.lines().toList().getLast()));
    }

    @Test
    void serverUnderSystemd() throws IOException, InterruptedException {
        run("server.md");
    }

    @Test
    void joiningServer() throws IOException, InterruptedException {
        run("joining-server.md");
    }

    @Test
    void nginxGuide() throws IOException, InterruptedException {
        run("nginx.md");
    }

    @Test
    void clientAgentUnderSystemd() throws IOException, InterruptedException {
        run("client.md");
    }

    @Test
    void packageUpgrade() throws IOException, InterruptedException {
        Release previous = Release.previous(directory);
        script("previous-package.sh", previous.name(), previous.executable());
        run("upgrade.md");
    }

    @Test
    void powerCutsAfterFileWrites() throws IOException, InterruptedException {
        run("power-cuts-files.md");
    }

    @Test
    void powerCutsDuringRaftWrites() throws IOException, InterruptedException {
        run("power-cuts-raft.md");
    }

    @Test
    void docker() throws IOException, InterruptedException {
        run("docker.md");
    }

    @Test
    void composeFile() throws IOException, InterruptedException {
        run("compose.md");
    }

    @Test
    void rootlessPodman() throws IOException, InterruptedException {
        run("podman.md");
    }

    private String script(String name, String... arguments) {
        List<String> command = Stream.concat(Stream.of(RESOURCES.resolve(name).toString()), Stream.of(arguments))
                .toList();
        return ExternalProgram.runToExit(Duration.ofMinutes(20), directory, Map.of(), command)
                .assertSuccess();
    }

    private void run(String name) throws IOException, InterruptedException {
        System.err.println("The output of " + name + " is in " + directory);
        Files.createSymbolicLink(directory.resolve("scripts"), RESOURCES);
        Scenario scenario = new Scenario(RESOURCES.resolve(name));
        PageRun.run(scenario::locate, scenario.text(), false, directory, ExpectedOutput::matches, LIMIT);
    }
}
