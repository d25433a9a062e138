package dev.praetor.interop.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs a class of failing tests in JUnit, and reads what it prints. */
final class TestProcessesTest {

    @Test
    void eachFailurePrintsTheEndOfItsOwnAgentsLogsAndTheClassLeavesNoAgent() {
        PrintStream original = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(Sample.class))
                            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                            .build());
        } finally {
            System.setErr(original);
        }

        String text = printed.toString(StandardCharsets.UTF_8);
        assertThat(Pattern.compile("--- (\\S+) failed; log of [^\n]*\n[^\n]*?invalid-(\\w+)")
                        .matcher(text)
                        .results()
                        .map(log -> log.group(1) + " " + log.group(2)))
                .containsExactlyInAnyOrder(
                        "fails(Path) closed", "fails(Path) shared", "second second", "TestProcessesTest$Sample shared");
        assertThat(text).hasSizeLessThan(5 * 7_000);
        assertThat(Sample.leaked.process().exitValue()).as("killed").isEqualTo(137);
    }

    static final class Sample {
        static TestAgent leaked;

        @BeforeAll
        static void startShared(@TempDir Path directory) throws IOException {
            run(directory, "shared");
        }

        @Test
        void fails(@TempDir Path directory) throws IOException {
            run(directory, "closed");
            fail("on purpose");
        }

        @Test
        void isSkipped(@TempDir Path directory) throws IOException {
            run(directory, "skipped");
            abort();
        }

        @TestFactory
        Stream<DynamicTest> oneOfTwoFails(@TempDir Path directory) throws IOException {
            run(directory, "first");
            run(directory, "second");
            return Stream.of("first", "second")
                    .map(name ->
                            DynamicTest.dynamicTest(name, () -> assertThat(name).isEqualTo("first")));
        }

        @AfterAll
        static void failsAtTheEnd(@TempDir Path directory) {
            leaked = TestAgent.launch(Executable.path(), directory, List.of("-dev"));
            fail("on purpose");
        }

        /** Runs an agent that logs a long line, and then rejects a flag with the given name. */
        private static void run(Path parent, String name) throws IOException {
            List<String> flags = List.of("-" + "x".repeat(50_000) + "invalid-" + name);
            try (TestAgent agent =
                    TestAgent.launch(Executable.path(), Files.createDirectory(parent.resolve(name)), flags)) {
                agent.awaitExit();
            }
        }
    }
}
