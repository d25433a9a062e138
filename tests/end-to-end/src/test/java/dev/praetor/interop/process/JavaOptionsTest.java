package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code PRAETOR_JAVA_OPTIONS} takes precedence over the launcher's JVM options and startup cache. */
@Tag("slow")
@Tag("soak")
final class JavaOptionsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseG1GC",
                "-Xmn64m",
                "-Xmx12m",
                "-XX:+UseZGC -Xms64m -Xmx256m",
                "-XX:-UseCompressedOops",
                "-XX:InitialHeapSize=8m",
                "-Xshare:off",
                "--add-modules java.sql",
                "  -Done='two  three*' -Dfour=\"it's\"  "
            })
    void commandRuns(String options) throws IOException, InterruptedException {
        Process process = command(options);
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .startsWith("Consul v");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void reportsAnUnmatchedQuote() throws IOException, InterruptedException {
        Process process = command("-Dname='x");
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("praetor: PRAETOR_JAVA_OPTIONS has an unmatched ': -Dname='x\n");
        assertThat(process.waitFor()).isEqualTo(1);
    }

    private static Process command(String options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Executable.path(), "version").redirectErrorStream(true);
        builder.environment().put("PRAETOR_JAVA_OPTIONS", options);
        return builder.start();
    }

    /**
     * Exiting lets a service manager restart the agent. If it kept running without memory, it would look alive but
     * serve no requests.
     */
    @Test
    void agentWithAFullHeapExitsWithAdvice() throws IOException {
        Path script = directory.resolve("praetor");
        Files.writeString(
                script,
                "#!/bin/sh\nPRAETOR_JAVA_OPTIONS='-Xmx40m -XX:+UseG1GC' exec " + Executable.path() + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        Path config = Files.createDirectory(directory.resolve("checks"));
        try (TestAgent agent = TestAgent.start(
                script.toString(), directory, List.of("-dev", "-log-level", "info", "-config-dir=" + config))) {
            // Unlike the API, configuration files are not subject to a quota.
            for (int id = 0; id < 150; id++) {
                Files.writeString(
                        config.resolve(id + ".json"),
                        "{\"check\": {\"name\": \"c%d\", \"ttl\": \"1h\", \"notes\": \"%s\"}}"
                                .formatted(id, "x".repeat(400_000)));
            }
            reload(agent);
            assertThat(agent.awaitExit()).isEqualTo(3);
            assertThat(agent.log()).contains("its heap is full").contains("PRAETOR_JAVA_OPTIONS=-Xmx");
            assertThat(agent.log().lines().toList().getLast()).contains("OutOfMemoryError");
        }
    }

    private static void reload(TestAgent agent) {
        try {
            agent.put("/v1/agent/reload", "");
        } catch (UncheckedIOException agentExited) {
            // The agent exits in the middle of a request.
        }
    }
}
