package dev.praetor.interop.documents;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the commands in the documentation and checks that they produce the output shown. */
@Tag("slow")
@Tag("soak")
final class DocumentsTest {

    static List<ManualRun> runs() {
        return ManualRun.selected("plain");
    }

    @ParameterizedTest
    @MethodSource("runs")
    void commandsProduceTheDocumentedOutput(ManualRun run, @TempDir Path directory)
            throws IOException, InterruptedException {
        PageRun.check(run, directory);
    }
}
