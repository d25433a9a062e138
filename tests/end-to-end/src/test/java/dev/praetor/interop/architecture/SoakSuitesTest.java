package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A suite must not leave the gate unnoticed. */
final class SoakSuitesTest {

    @Test
    void manualListsExactlyTheSuitesThatTheGateOmits() throws IOException {
        List<String> tagged = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Executable.root().resolve("tests/end-to-end/src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("@Tag(\"soak\")")) {
                    tagged.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        String section = Files.readString(Executable.root().resolve("docs/internals/continuous-integration.md"))
                .split("## Suites outside the gate", 2)[1]
                .split("\n#", 2)[0];

        assertThat(Pattern.compile("`(\\w+Test)`").matcher(section).results().map(name -> name.group(1)))
                .containsExactlyInAnyOrderElementsOf(tagged);
    }
}
