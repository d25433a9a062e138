package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which startup cache an archive's commands use. {@link StartTest} uses a real JVM. */
final class CommandCacheTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** As a command, prints its cache. In training, fails if the file {@code fail} exists. */
    private static final String JAVA = """
        #!/bin/sh
        for option; do
            case $option in
                -XX:AOTCache=*) echo "${option#*=}" ;;
                -XX:AOTCacheOutput=*)
                    echo run >>"$TEST/trainings"
                    [ ! -e "$TEST/fail" ] && echo classes >"${option#*=}" || exit 1
                    ;;
            esac
        done
        """;

    private static final String COMMAND = "'the archive/praetor' version";

    @TempDir
    private Path temporary;

    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        directory = temporary.toRealPath();
        Path home = directory.resolve("the archive");
        Files.createDirectories(home.resolve("runtime/bin"));
        Files.writeString(home.resolve("runtime/bin/java"), JAVA);
        LauncherFiles.install(home, text -> text);
        shell("""
            mkdir -m 755 user tmp && : >trainings
            cd 'the archive' && mkdir cache runtime/lib && chmod +x runtime/bin/java
            echo 'JAVA_VERSION="25"' >runtime/release && echo modules >runtime/lib/modules
            echo lib/praetor.jar >lib/classpath && echo '1 2' >lib/checksum && echo jar >lib/praetor.jar
            touch -d 2026-01-01T00:00:00Z lib/praetor.jar
            """);
    }

    @Test
    void includedCacheWorksAtAnotherLocationWithoutWritingAnything() {
        shell("'the archive/praetor' --make-cache commands && cp -a 'the archive' moved && rm -r 'the archive'");
        assertThat(shell("moved/praetor version")).startsWith(directory + "/moved/cache/command-");
        assertThat(shell("find user tmp -mindepth 1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "touch lib/praetor.jar",
                "echo '3 4' >lib/checksum",
                "echo upgraded >>runtime/lib/modules",
                "printf x | dd of=\"$(echo cache/*.aot)\" conv=notrunc",
                "truncate -s 1 cache/*.aot && touch -r lib/praetor.jar cache/*.aot"
            })
    void includedCacheThatDoesNotFitIsIgnoredUntilItIsRecreated(String change) {
        shell("cd 'the archive' && ./praetor --make-cache commands && " + change);
        assertRunsWithoutACache();
        shell("'the archive/praetor' --make-cache commands");
        assertThat(shell(COMMAND)).startsWith(directory + "/the archive/cache/command-");
    }

    @Test
    void cacheFromMakeCacheIsPreferredUntilTheJdkChanges() {
        shell("cd 'the archive' && echo classes >cache/command.aot && cp runtime/release cache/jdk");
        assertThat(shell(COMMAND)).isEqualTo(directory + "/the archive/cache/command.aot\n");
        shell("echo 'JAVA_VERSION=\"25.0.9\"' >'the archive/runtime/release'");
        assertRunsWithoutACache();
    }

    @ParameterizedTest
    @ValueSource(strings = {"export PRAETOR_SKIP_USER_CACHE=1", "unset HOME TMPDIR"})
    void includedCacheDoesNotDependOnTheUser(String setup) {
        shell("'the archive/praetor' --make-cache commands");
        assertThat(shell(setup + "; " + COMMAND)).startsWith(directory + "/the archive/cache/command-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export PRAETOR_JAVA_OPTIONS=-XX:+UseZGC", "PATH=$TEST/missing"})
    void runsSilentlyWhereTheCacheCannotBeUsed(String setup) {
        shell("'the archive/praetor' --make-cache commands");
        assertThat(shell(setup + "; " + COMMAND)).isEmpty();
    }

    @Test
    void failedTrainingLeavesNoCache() {
        assertThat(shell("touch fail; ! 'the archive/praetor' --make-cache commands 2>&1"))
                .contains("the training run failed");
        assertRunsWithoutACache();
    }

    private void assertRunsWithoutACache() {
        assertThat(shell(": >trainings && " + COMMAND + " && cat trainings && find user tmp -mindepth 1"))
                .isEmpty();
    }

    private String shell(String script) {
        Map<String, String> environment = Map.of(
                "TEST",
                directory.toString(),
                "HOME",
                directory + "/user",
                "TMPDIR",
                directory + "/tmp",
                "XDG_CACHE_HOME",
                "",
                "PRAETOR_JAVA_OPTIONS",
                "");
        return ExternalProgram.runToExit(LIMIT, directory, environment, List.of("sh", "-c", script))
                .assertSuccess();
    }
}
