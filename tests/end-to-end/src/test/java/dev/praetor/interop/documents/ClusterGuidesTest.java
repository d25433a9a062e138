package dev.praetor.interop.documents;

import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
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

    static List<ManualRun> runs() {
        return ManualRun.selected("cluster");
    }

    @ParameterizedTest
    @MethodSource("runs")
    void commandsProduceTheDocumentedOutput(ManualRun run, @TempDir Path directory)
            throws IOException, InterruptedException {
        ExternalProgram.require("dig");
        PageRun.check(run, directory);
    }
}
