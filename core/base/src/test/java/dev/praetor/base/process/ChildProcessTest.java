package dev.praetor.base.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ChildProcessTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private ChildProcess shell(String script, String input, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script, "sh"));
        command.addAll(List.of(arguments));
        return ChildProcess.start(
                command,
                Map.of("SHOWN", "yes"),
                new ProcessStreams.Piped(
                        input.getBytes(StandardCharsets.UTF_8), (bytes, length) -> output.write(bytes, 0, length)));
    }

    private String text() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private static boolean isAlive(Path idFile) throws IOException {
        long id = Long.parseLong(Files.readString(idFile).strip());
        return ProcessHandle.of(id).filter(ProcessHandle::isAlive).isPresent();
    }

    @Test
    void forwardsInputOutputEnvironmentAndStatus() throws Exception {
        try (ChildProcess process = shell("cat; echo $SHOWN; echo wrong >&2; exit 3", "given\n")) {
            assertThat(process.await()).isEqualTo(3);
        }
        assertThat(text()).isEqualTo("given\nyes\nwrong\n");
    }

    /** The worker is a child, or a child in another session. Orphans need a subreaper, and so a process of its own. */
    @ParameterizedTest
    @ValueSource(strings = {"sh -c \"$1\" &", "setsid sh -c \"$1\" &"})
    @EnabledOnOs(OS.LINUX)
    void familyIncludesDescendantsThatOutliveTheProgram(String start, @TempDir Path directory) throws Exception {
        Path id = directory.resolve("id");
        try (ChildProcess process =
                shell(start + " sleep 120", "", "trap '' TERM; echo $$ > " + id + "; exec sleep 120")) {
            ProcessFamily family = process.family(null);
            await().ignoreExceptions().until(() -> isAlive(id));
            family.signal("TERM");
            assertThat(family.awaitExit(Duration.ofMillis(200))).isFalse();
            assertThat(family.kill(Duration.ofSeconds(60))).isTrue();
            await().until(() -> !isAlive(id));
        }
    }

    /** The worker is in the program's group, in another group, or in another session. */
    @ParameterizedTest
    @ValueSource(strings = {"", "timeout 120 ", "setsid "})
    @EnabledOnOs(OS.LINUX)
    void familyAwaitsDescendantsThatFinishAfterASignal(String wrapper, @TempDir Path directory) throws Exception {
        Path file = directory.resolve("state");
        String worker = "trap 'sleep 0.2; echo done > $0; exit' TERM; : > $0; while :; do sleep 0.05; done";
        try (ChildProcess process = shell(wrapper + "sh -c \"$1\" \"$2\" & wait", "", worker, file.toString())) {
            await().until(() -> Files.exists(file));
            ProcessFamily family = process.family(null);
            family.signal("TERM");
            assertThat(family.awaitExit(Duration.ofSeconds(60))).isTrue();
            assertThat(file).hasContent("done");
        }
    }

    @Test
    void streamsInputAndOutputLargerThanThePipeBuffer() throws Exception {
        String largeInput = "0123456789abcde\n".repeat(40_000);
        try (ChildProcess process = shell("cat", largeInput)) {
            assertThat(process.await()).isZero();
        }
        assertThat(text()).isEqualTo(largeInput);
    }

    @Test
    void processThatIgnoresStdinExits() throws Exception {
        try (ChildProcess process = shell("echo done", "0123456789abcde\n".repeat(40_000))) {
            assertThat(process.await()).isZero();
        }
        assertThat(text()).isEqualTo("done\n");
    }

    /** As on systems for which Netty has no library. */
    @Test
    void worksWithJdkPipes() throws Exception {
        ProcessStreams streams = new ProcessStreams.Piped(
                "given\n".getBytes(StandardCharsets.UTF_8), (bytes, length) -> output.write(bytes, 0, length));
        String script = "cat; seq 1 30000; sleep 60 & exit 3";
        try (ChildProcess process = ChildProcess.start(List.of("sh", "-c", script), Map.of(), streams, false)) {
            assertThat(process.await()).isEqualTo(3);
        }
        assertThat(text()).startsWith("given\n1\n2\n").endsWith("\n30000\n");
    }

    @Test
    void separatesStderrOnRequest() throws Exception {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        ProcessStreams streams = new ProcessStreams.Piped(
                new byte[0],
                (bytes, length) -> output.write(bytes, 0, length),
                (bytes, length) -> errors.write(bytes, 0, length));
        try (ChildProcess process =
                ChildProcess.start(List.of("sh", "-c", "echo one; echo two >&2"), Map.of(), streams)) {
            assertThat(process.await()).isZero();
        }
        assertThat(text()).isEqualTo("one\n");
        assertThat(errors.toString(StandardCharsets.UTF_8)).isEqualTo("two\n");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setsid")
    void runsInItsOwnProcessGroup() throws Exception {
        try (ChildProcess process = shell("kill -TERM 0; sleep 60", "")) {
            assertThat(process.await()).isEqualTo(128 + 15);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setsid")
    void killsDescendantsThatHoldTheOutputAfterExit(@TempDir Path directory) throws Exception {
        Path pidFile = directory.resolve("left");
        try (ChildProcess process = shell("echo first; sleep 600 & echo $! > \"$1\"; exit 0", "", pidFile.toString())) {
            assertThat(process.await()).isZero();
        }
        assertThat(text()).isEqualTo("first\n");
        await().until(() -> !isAlive(pidFile));
    }

    @Test
    void doesNotKillDaemonsStartedByAScript(@TempDir Path directory) throws Exception {
        Path pidFile = directory.resolve("left");
        try (ChildProcess process =
                shell("sleep 600 >/dev/null 2>&1 </dev/null & echo $! > \"$1\"", "", pidFile.toString())) {
            assertThat(process.await()).isZero();
        }
        assertThat(isAlive(pidFile)).isTrue();
        ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
                .orElseThrow()
                .destroyForcibly();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setsid")
    void detachesFromADescendantThatLeftTheGroup(@TempDir Path directory) throws Exception {
        Path pidFile = directory.resolve("left");
        try (ChildProcess process =
                shell("setsid sh -c 'echo $$ > \"$0\"; exec sleep 600' \"$1\" &", "", pidFile.toString())) {
            assertThat(process.await()).isZero();
        }
        await().until(() -> Files.exists(pidFile) && Files.size(pidFile) > 0);
        ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
                .orElseThrow()
                .destroyForcibly();
    }

    @Test
    void killsTheProcessGroupAndKeepsItsOutput(@TempDir Path directory) throws Exception {
        Path pidFile = directory.resolve("left");
        try (ChildProcess process = shell("echo partial; sleep 600 & echo $! > \"$1\"; wait", "", pidFile.toString())) {
            while (text().isEmpty()) {
                assertThat(process.awaitExit(Duration.ofMillis(10))).isFalse();
            }
            await().until(() -> Files.exists(pidFile) && Files.size(pidFile) > 0);
            process.kill();
            assertThat(process.await()).isEqualTo(128 + 9);
        }
        assertThat(text()).isEqualTo("partial\n");
        await().until(() -> !isAlive(pidFile));
    }

    @Test
    void forwardsSignals() throws Exception {
        try (ChildProcess process =
                shell("trap 'echo again; exit 0' USR1; echo ready; while :; do sleep 0.1; done", "")) {
            while (text().isEmpty()) {
                assertThat(process.awaitExit(Duration.ofMillis(10))).isFalse();
            }
            process.signal("USR1");
            assertThat(process.await()).isZero();
        }
        assertThat(text()).endsWith("again\n");
    }

    @Test
    void reportsWhyAProcessFailsToStart(@TempDir Path directory) throws Exception {
        Path text = Files.writeString(directory.resolve("text"), "no program");
        ProcessStreams none = new ProcessStreams.Piped(new byte[0], (bytes, length) -> {});
        assertThatThrownBy(() -> ChildProcess.start(List.of("no-such-program"), Map.of(), none))
                .hasMessage("exec: \"no-such-program\": executable file not found in $PATH");
        assertThatThrownBy(() -> ChildProcess.start(List.of("/no/such"), Map.of(), none))
                .hasMessage("fork/exec /no/such: no such file or directory");
        assertThatThrownBy(() -> ChildProcess.start(List.of(text.toString()), Map.of(), none))
                .hasMessage("fork/exec " + text + ": permission denied");
        assertThatThrownBy(() -> ChildProcess.start(List.of("echo", "x".repeat(8 << 20)), Map.of(), none))
                .hasMessageMatching("(?s)fork/exec echo: .*error\\W+7\\b.*");
        assertThatThrownBy(() -> ChildProcess.start(List.of(), Map.of(), none)).hasMessage("exec: no command");
    }
}
