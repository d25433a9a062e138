package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the build's generator of the third-party notices and the SBOM. */
@Tag("slow")
@Tag("soak")
final class NoticesTest {

    @TempDir
    Path directory;

    @Test
    void listsRuntimeDependenciesOfMavenAndNpm() throws IOException {
        generate("io.netty:netty-common:jar:linux", "preact").assertSuccess();

        Map<?, ?> sbom = (Map<?, ?>) JsonTree.parse(Files.readAllBytes(directory.resolve("sbom.cdx.json")));
        assertThat((List<?>) sbom.get("components"))
                .extracting("purl")
                .containsExactly("pkg:maven/io.netty/netty-common@1.2?classifier=linux", "pkg:npm/preact@3.4");
        assertThat(directory.resolve("THIRD-PARTY.md")).content().contains("| `pkg:npm/preact@3.4` | MIT |");
    }

    @ParameterizedTest
    @CsvSource({
        "org.slf4j:other:jar, preact, maven/org.slf4j/other",
        "org.slf4j:slf4j-api:jar, @scope/preact, npm/@scope/preact"
    })
    void failsOnAnUnlistedDependency(String artifact, String npmPackage, String unlisted) throws IOException {
        ExternalProgram.Result result = generate(artifact, npmPackage);

        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains(unlisted + " is not listed");
    }

    private ExternalProgram.Result generate(String artifact, String npmPackage) throws IOException {
        Files.writeString(directory.resolve("list"), "   " + artifact + ":1.2:compile -- module example\n");
        Files.writeString(directory.resolve("lock"), """
            {"packages": {"": {}, "node_modules/vite": {"dev": true}, "node_modules/%s": {"version": "3.4"}}}
            """.formatted(npmPackage));
        Path sources = Executable.root().resolve("packaging/distribution/src/main");
        List<String> command = List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                sources.resolve("build/Notices.java").toString(),
                Executable.root().resolve("tools/notices/THIRD-PARTY.md").toString(),
                "list",
                "lock",
                "1.0.0",
                ".");
        return ExternalProgram.runToExit(
                Duration.ofMinutes(5), directory, Map.of("CLASSPATH", System.getProperty("java.class.path")), command);
    }
}
