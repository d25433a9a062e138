package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The directories and packages are as the architecture page shows them. */
final class LayoutTest {
    private static final List<String> LOWEST_FIRST = List.of(
            "tools", "core", "cluster", "server", "mesh", "agent", "cli", "sdk", "examples", "packaging", "tests");

    private final Path root = Executable.root();

    @Test
    void dependenciesBetweenDirectoriesPointDown() throws IOException {
        Map<String, String> moduleByArtifact = new HashMap<>();
        for (String module : modules()) {
            matches("</parent>\\s*<artifactId>(praetor-.+?)<", pom(module))
                    .forEach(artifact -> moduleByArtifact.put(artifact, module));
        }
        assertThat(moduleByArtifact).containsEntry("praetor-base", "core/base");

        for (String module : modules()) {
            for (String artifact : matches("<artifactId>(praetor-.+?)<", pom(module))) {
                assertThat(layer(moduleByArtifact.getOrDefault(artifact, module)))
                        .as("the layer of %s, which %s uses", artifact, module)
                        .isBetween(0, layer(module));
            }
        }
    }

    @Test
    void theTableOfFeaturesNamesExistingPackages() throws IOException {
        String page = Files.readString(root.resolve("docs/ARCHITECTURE.md"));
        String table = matches("\\| feature \\|(.+?)\n\n", page).getFirst().replaceAll("(?m)^\\|[^|]+", "");
        List<String> modules = modules();

        assertThat(matches("`(.+?)`", table))
                .isNotEmpty()
                .allMatch(name -> modules.stream()
                        .map(module -> root.resolve(module, "src/main/java/dev/praetor", name.replace('.', '/')))
                        .anyMatch(Files::isDirectory));
    }

    private List<String> modules() throws IOException {
        return matches("<module>(.+?)<", pom("."));
    }

    private String pom(String module) throws IOException {
        return Files.readString(root.resolve(module, "pom.xml"));
    }

    private static int layer(String module) {
        return LOWEST_FIRST.indexOf(module.replaceFirst("/.*", ""));
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
