package dev.praetor.interop.documents;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks realistic files and events against their expected results. The pages are test resources ({@code examples/}) in
 * the same format as the manual, but numbers in their output must match exactly.
 */
@Tag("slow")
@Tag("soak")
final class ExamplesTest {

    private static final Path EXAMPLES =
            Path.of(requireNonNull(ExamplesTest.class.getResource("/examples")).getPath());

    @ParameterizedTest
    @ValueSource(strings = {"files", "events", "enrollment"})
    void commandsProduceTheExpectedOutput(String page, @TempDir Path directory)
            throws IOException, InterruptedException {
        try (Stream<Path> files = Files.list(EXAMPLES.resolve("files"))) {
            List<Path> all = files.toList();
            for (Path file : all) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
        PageRun.check(page, Files.readString(EXAMPLES.resolve(page + ".md")), directory, ExpectedOutput::matches);
    }
}
