package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the mechanisms that make a server fast from its first request. {@code bench} measures the actual speed. */
@Tag("slow")
final class WarmStartTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void onlyTheOptimizingCompilerRunsBelowThePriorityOfTheServer() throws IOException {
        // With eight processors, the JVM runs several C2 compiler threads.
        try (TestAgent server = serverUnder("env PRAETOR_JAVA_OPTIONS=-XX:ActiveProcessorCount=8 nice -n 3")) {
            int baseNice = niceValues(server, "(java)").getFirst();
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(niceValues(server, "(C2 "))
                            .hasSizeGreaterThan(1)
                            .containsOnly(Math.min(baseNice + 10, 19)));
            assertThat(niceValues(server, "(C1 ")).containsOnly(baseNice);
            assertThat(niceValues(server, "(http-")).containsOnly(baseNice);
        }
    }

    @Test
    void servesWithoutPermissionToChangePriorities() throws IOException {
        script("renice", "kill -s SYS $$");
        try (TestAgent server = serverUnder("env PRAETOR_JAVA_OPTIONS= \"PATH=" + directory + ":$PATH\"")) {
            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> server.log().contains("Could not lower the compiler priority"));
            assertThat(server.put("/v1/kv/colour", "blue").body()).isEqualTo("true");
        }
    }

    /** The JVM loads every cached class at startup, including classes that a single server never uses. */
    @Test
    void cacheIncludesServerToServerClasses() throws IOException {
        Path classes = directory.resolve("classes");
        try (TestAgent _ = serverUnder("env PRAETOR_JAVA_OPTIONS=-Xlog:class+load:file=" + classes)) {
            assertThat(Files.readAllLines(classes))
                    .filteredOn(line -> line.contains(" dev.praetor.consensus.jraft.net.Frames "))
                    .singleElement()
                    .asString()
                    .endsWith("source: shared objects file");
        }
    }

    /** Starts a durable server under a wrapper command. */
    private TestAgent serverUnder(String command) throws IOException {
        Path launcher = script("praetor", "exec " + command + " '" + Executable.path() + "' \"$@\"");
        return TestAgent.start(
                launcher.toString(),
                directory,
                List.of("-server", "-bootstrap", "-log-level=debug", "-data-dir=" + directory.resolve("data")));
    }

    private Path script(String name, String line) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + line + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns the nice values of the threads whose {@code stat} line in {@code /proc} contains the name. */
    private static List<Integer> niceValues(TestAgent server, String name) throws IOException {
        try (Stream<Path> threads =
                Files.list(Path.of("/proc/" + server.process().pid() + "/task"))) {
            return threads.map(WarmStartTest::stat)
                    .filter(line -> line.contains(name))
                    .map(line -> Integer.valueOf(
                            line.replaceFirst("\\(.*\\)", "name").split(" ", -1)[18]))
                    .toList();
        }
    }

    private static String stat(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException threadExited) {
            return "";
        }
    }
}
