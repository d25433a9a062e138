package dev.praetor.interop.documents;

import static java.util.stream.Collectors.joining;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.cloud.IsolatedScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs real tools with the policies, settings and commands of {@code docs/develop/integrations}, against a server from
 * {@code init} and a client agent from {@code join}. Each tool's scenario is a script in the {@code integrations} resources.
 */
@Tag("slow")
@Tag("soak")
final class IntegrationsTest {

    @TempDir
    private Path directory;

    @Test
    void nomadRegistersAServiceAndRendersATemplate() throws IOException {
        run("nomad");
    }

    @Test
    void traefikRoutesToHealthyInstances() throws IOException {
        run("traefik");
    }

    @Test
    void openTofuStoresAndLocksItsState() throws IOException {
        run("opentofu");
    }

    @Test
    void vaultKeepsASecretThroughAFailover() throws IOException {
        run("vault");
    }

    private void run(String tool) throws IOException {
        String binary = binary(tool);
        extractPage(directory);
        IsolatedScript.assertPasses(Path.of("integrations", tool + ".sh"), directory, binary);
    }

    /** Returns a tool's executable, or skips the test. */
    static String binary(String tool) {
        String binary = Prerequisites.variable(tool.toUpperCase(Locale.ROOT) + "_BINARY");
        ExternalProgram.require("python3");
        return binary;
    }

    /** Writes the pages' files, and their commands to {@code commands.txt}. Only the configuration directory differs. */
    static void extractPage(Path directory) throws IOException {
        String page = ManualRun.selected("integrations").stream()
                .map(ManualRun::text)
                .collect(joining())
                .replace("/etc/praetor/", directory.resolve("client") + "/");
        List<String> commands = new ArrayList<>();
        for (Block block : Block.of(page)) {
            if (block.isRunnable()) {
                block.commands().forEach(command -> commands.add(command.text()));
            } else if (!block.file().isEmpty()) {
                Files.write(directory.resolve(block.file()), block.lines());
            }
        }
        Files.write(directory.resolve("commands.txt"), commands);
    }
}
