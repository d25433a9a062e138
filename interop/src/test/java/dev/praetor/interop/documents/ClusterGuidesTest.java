package dev.praetor.interop.documents;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the guides on a cluster from {@code init} and {@code join}, with the tokens that they create. */
@Tag("slow")
@Tag("soak")
final class ClusterGuidesTest {

    /** Returns all pages, or only the page selected with {@code -Dpraetor.document=NAME}. */
    static List<String> pages() {
        String chosen = System.getProperty("praetor.document");
        return chosen == null
                ? List.of(
                        "docs/mesh.md",
                        "docs/gateways.md",
                        "docs/peering.md",
                        "docs/history.md",
                        "docs/configuration.md",
                        "docs/growing.md")
                : List.of(chosen);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void commandsProduceTheDocumentedOutput(String page, @TempDir Path directory)
            throws IOException, InterruptedException {
        ExternalProgram.require("dig");
        PageRun.installEnvoy(directory);
        PageRun.checkOnCluster(page, Files.readString(Executable.root().resolve(page)), directory);
    }
}
