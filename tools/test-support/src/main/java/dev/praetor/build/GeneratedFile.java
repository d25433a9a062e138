package dev.praetor.build;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks that a committed file matches its generator. With {@code -Dpraetor.update=true}, rewrites the file instead. */
public final class GeneratedFile {

    private static final String MARKER = "<!-- The rest of this page is generated. -->\n";

    private GeneratedFile() {}

    /**
     * Compares the text after the file's marker line, or the whole file if it has no marker.
     *
     * @param path relative to the root of the checkout
     */
    public static void check(String path, String generated) throws IOException {
        Path file = root().resolve(path);
        String actual = Files.exists(file) ? Files.readString(file) : "";
        int marker = actual.indexOf(MARKER);
        String expected = marker < 0 ? generated : actual.substring(0, marker) + MARKER + "\n" + generated;
        if (Boolean.getBoolean("praetor.update")) {
            Files.writeString(file, expected);
            return;
        }
        assertThat(actual)
                .withFailMessage("%s is out of date; run this test with -Dpraetor.update=true", path)
                .isEqualTo(expected);
    }

    public static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = requireNonNull(directory.getParent(), "the working directory is outside the checkout");
        }
        return directory;
    }
}
