package dev.praetor.interop.documents;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the commands in the documentation and checks that they produce the output shown. */
@Tag("slow")
final class DocumentsTest {

    private static final String MESH = "docs/mesh.md";
    private static final String OPERATE = "docs/operate.md";
    private static final String RECOVERY = "docs/recovery.md";

    private static final List<String> PAGES = List.of(
            "README.md",
            "docs/guide.md",
            "docs/agentless.md",
            "docs/history.md",
            "docs/configuration.md",
            "docs/key-rules.md",
            "docs/config-reports.md",
            OPERATE,
            "docs/monitoring.md",
            "docs/moving.md",
            "docs/security.md",
            MESH,
            "docs/manual-setup.md",
            "docs/reference/endpoints.md");

    /** Returns all pages, or only the page selected with {@code -Dpraetor.document=NAME}. */
    static List<String> pages() {
        String chosen = System.getProperty("praetor.document");
        return chosen == null ? PAGES : List.of(chosen);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void commandsProduceTheDocumentedOutput(String page, @TempDir Path directory)
            throws IOException, InterruptedException {
        if (page.equals(MESH)) {
            PageRun.installEnvoy(directory);
        }
        // The recovery guide continues on the cluster that the production guide sets up.
        List<String> parts = page.equals(OPERATE) ? List.of(OPERATE, RECOVERY) : List.of(page);
        StringBuilder text = new StringBuilder();
        for (String part : parts) {
            text.append(Files.readString(Executable.root().resolve(part)));
        }
        PageRun.check(String.join(" + ", parts), text.toString(), directory, ExpectedOutput::matchesIgnoringNumbers);
    }
}
