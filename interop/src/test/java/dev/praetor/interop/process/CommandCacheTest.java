package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.Executable;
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

/** Which startup cache an archive's commands use, and when they create one. {@link StartTest} uses a real JVM. */
final class CommandCacheTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** As a command, prints its cache. In training, waits while {@code hold} exists, and fails if {@code fail} does. */
    private static final String JAVA = """
        #!/bin/sh
        for option; do
            case $option in
                -XX:AOTCache=*) echo "${option#*=}" ;;
                -XX:AOTCacheOutput=*)
                    echo run >>"$TEST/trainings"
                    while [ -e "$TEST/hold" ]; do sleep 0.05; done
                    [ ! -e "$TEST/fail" ] && echo classes >"${option#*=}" || exit 1
                    ;;
            esac
        done
        """;

    /** Runs the launcher and waits for its background job, which inherits a descriptor that it cannot close. */
    private static final String SETTLED = "bash -c '\"$0\" version 20>&1 | cat' 'the archive/praetor'";

    @TempDir
    private Path temporary;

    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        directory = temporary.toRealPath();
        Path home = directory.resolve("the archive");
        Files.createDirectories(home.resolve("runtime/bin"));
        Files.writeString(home.resolve("runtime/bin/java"), JAVA);
        Files.writeString(
                home.resolve("praetor"),
                Files.readString(Executable.root().resolve("praetor")).replace("/proc/", "$TEST/proc/"));
        shell("""
            mkdir -m 755 user tmp proc && echo 'MemTotal: 4194304 kB' >proc/meminfo && : >trainings
            cd 'the archive' && mkdir lib cache runtime/lib && chmod +x praetor runtime/bin/java
            cp "$SOURCES"/* lib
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
    void userCacheReplacesAnIncludedCacheThatDoesNotFit(String change) {
        shell("cd 'the archive' && ./praetor --make-cache commands && " + change);
        assertCreatesCacheIn("user/.cache/praetor", "");
    }

    @Test
    void cacheFromMakeCacheIsPreferredUntilTheJdkChanges() {
        shell("cd 'the archive' && echo classes >cache/command.aot && cp runtime/release cache/jdk");
        assertThat(shell(SETTLED)).isEqualTo(directory + "/the archive/cache/command.aot\n");
        shell("echo 'JAVA_VERSION=\"25.0.9\"' >'the archive/runtime/release'");
        assertCreatesCacheIn("user/.cache/praetor", "");
    }

    @Test
    void damagedUserCacheIsReplaced() {
        shell(SETTLED + " && for file in user/.cache/praetor/*; do : >$file; done");
        assertCreatesCacheIn("user/.cache/praetor", "");
        assertThat(shell("ls user/.cache/praetor")).hasLineCount(1);
    }

    @Test
    void honorsXdgCacheHome() {
        assertCreatesCacheIn("user/xdg/praetor", "export XDG_CACHE_HOME=$TEST/user/xdg;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unset HOME;", "HOME=$TEST/missing;", "HOME=user;"})
    void usesTheTemporaryDirectoryWithoutAHome(String setup) {
        assertCreatesCacheIn("tmp/praetor-cache-", "chmod 1777 tmp; " + setup);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chmod o+w user",
                "chmod g+w user/.cache",
                "chmod o+w user/.cache/praetor",
                "chmod o+w user/.cache/praetor/*",
                "cd user/.cache && mv praetor other && ln -s other praetor"
            })
    void ignoresACacheThatOthersCouldReplace(String change) {
        shell(SETTLED + " && " + change);
        assertCreatesCacheIn("tmp/praetor-cache-", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"user", "user/.cache/praetor", "user/.cache/praetor/*"})
    void ignoresACacheThatAnotherUserOwns(String path) {
        assumeTrue(shell("id -u").equals("0\n"), "needs root");
        shell(SETTLED + " && chown 12345 " + path);
        assertCreatesCacheIn("tmp/praetor-cache-", "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export PRAETOR_SKIP_USER_CACHE=1",
                "export PRAETOR_JAVA_OPTIONS=-XX:+UseZGC",
                "echo 'MemTotal: 524288 kB' >proc/meminfo",
                "export HOME=$TEST/missing TMPDIR=$TEST/missing",
                "mkdir bin && ln -s $(command -v bash) $(command -v cat) bin && PATH=$TEST/bin"
            })
    void runsSilentlyWithoutCreatingACache(String setup) {
        assertThat(shell(setup + "; " + SETTLED + " && " + SETTLED + " && cat trainings"))
                .isEmpty();
    }

    @Test
    void concurrentCommandsTrainOnceAndDoNotWaitForIt() {
        String commands = "for n in 1 2 3 4; do 'the archive/praetor' version 3>&1 & done | cat";
        assertThat(shell("touch hold; " + commands)).isEmpty();
        await().until(() -> !shell("cat trainings").isEmpty());
        shell("rm hold");
        await().until(() -> shell("ls user/.cache/praetor").matches("command-\\S+\n"));
        assertThat(shell(SETTLED)).contains("/user/.cache/praetor/command-");
        assertThat(shell("cat trainings")).hasLineCount(1);
    }

    @Test
    void failedTrainingIsRetriedOnlyAfterAWhile() {
        assertThat(shell("touch fail; " + SETTLED + " && rm fail && " + SETTLED + " && cat trainings"))
                .isEqualTo("run\n");
        shell("touch -d '1 hour ago' user/.cache/praetor/*");
        assertCreatesCacheIn("user/.cache/praetor", "");
    }

    @Test
    void keepsThreeCaches() {
        shell("for n in 1 2 3 4 5; do echo $n >'the archive/lib/checksum' && " + SETTLED + "; done");
        assertThat(shell("ls user/.cache/praetor")).hasLineCount(3);
        assertThat(shell(SETTLED)).contains("/user/.cache/praetor/command-");
    }

    private void assertCreatesCacheIn(String place, String setup) {
        assertThat(shell(setup + SETTLED)).as("the first command").isEmpty();
        assertThat(shell(setup + SETTLED))
                .startsWith(directory.resolve(place).toString())
                .hasLineCount(1);
    }

    private String shell(String script) {
        Map<String, String> environment = Map.of(
                "TEST",
                directory.toString(),
                "SOURCES",
                Executable.root() + "/build/distribution/src/main/launcher/lib",
                "HOME",
                directory + "/user",
                "TMPDIR",
                directory + "/tmp",
                "XDG_CACHE_HOME",
                "",
                "PRAETOR_JAVA_OPTIONS",
                "",
                "PRAETOR_SKIP_USER_CACHE",
                "");
        return ExternalProgram.runToExit(LIMIT, directory, environment, List.of("sh", "-c", script))
                .assertSuccess();
    }
}
