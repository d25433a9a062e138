package dev.praetor.state.schema;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.GeneratedFile;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.FeatureUsage;
import dev.praetor.state.modules.StateModules;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the reference of cluster versions in line with the declarations. */
final class GatedFeaturesPageTest {

    private static final String PAGE = "docs/reference/gated-features.md";
    private static final Schema SCHEMA = StateModules.SCHEMA;

    /** Matches a row of the hand-written table, which starts with a version and the oldest release that has it. */
    private static final Pattern DESCRIBED = Pattern.compile("(?m)^\\| (\\d+) \\| (\\d+\\.\\d+\\.\\d+) \\|");

    private static final List<ClusterVersion> VERSIONS = Stream.of(ClusterVersion.values())
            .filter(version -> version != ClusterVersion.BASELINE)
            .toList();

    @Test
    void pageDescribesEveryVersion() throws IOException {
        String page = Files.readString(GeneratedFile.root().resolve(PAGE));

        assertThat(DESCRIBED.matcher(page).results().map(row -> row.group(1) + " " + row.group(2)))
                .containsExactlyElementsOf(VERSIONS.stream()
                        .map(version -> version.number() + " "
                                + FeatureUsage.of(version.names()).oldestRelease())
                        .toList());
    }

    @Test
    void tablesAndCommandsAreCurrent() throws IOException {
        GeneratedFile.check(
                PAGE,
                VERSIONS.stream()
                        .map(GatedFeaturesPageTest::row)
                        .collect(joining(
                                "", "| Version | Feature names | Tables | Log commands |\n|---|---|---|---|\n", "")));
    }

    private static String row(ClusterVersion version) {
        List<String> earlier =
                List.of(ClusterVersion.values()).get(VERSIONS.indexOf(version)).names();
        String names = version.names().stream()
                .filter(name -> !earlier.contains(name))
                .sorted()
                .map(name -> "`" + name + "`")
                .collect(joining(", "));
        String tables = SCHEMA.tables().stream()
                .filter(table -> table.version() == version)
                .map(table -> "`" + table.name() + "`")
                .collect(joining(", "));
        String commands = SCHEMA.commands().stream()
                .filter(command -> command.version() == version)
                .map(command -> "`" + command.name() + "` (" + command.number() + ")")
                .collect(joining(", "));
        return "| " + version.number() + " | " + names + " | " + tables + " | " + commands + " |\n";
    }
}
