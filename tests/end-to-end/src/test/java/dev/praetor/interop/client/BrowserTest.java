package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.warm.WarmLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Runs the Playwright tests of the web UI and the manual's site in {@code tests/end-to-end/browser}, and reports each as a test.
 * Screenshots and failure artifacts go to {@code tests/end-to-end/target/browser}. Needs the {@code browser} profile, Node and
 * Chromium. {@code -Dpraetor.browser.grep} selects tests by title or tag.
 */
@Tag("slow")
class BrowserTest {

    private static final long TIMEOUT_MINUTES = 15;
    private static final String SELECTED = System.getProperty("praetor.browser.grep", ".");
    private static final Path TESTS = Executable.root().resolve("tests/end-to-end/browser");
    private static final Path RESULTS = Executable.root().resolve("tests/end-to-end/target/browser");

    @TestFactory
    Stream<DynamicTest> browserTestsPass(@TempDir Path scratch)
            throws IOException, InterruptedException, ParserConfigurationException, SAXException {
        Profile.require("browser");
        ExternalProgram.require("npm");
        if (System.getenv("PRAETOR_CHROMIUM") == null) {
            ExternalProgram.requireOneOf(
                    List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"));
        }
        Files.createDirectories(RESULTS);
        Path report = RESULTS.resolve("report.xml");
        Files.deleteIfExists(report);
        ExternalProgram.run(RESULTS, Map.of(), "npm", "ci", "--prefix", TESTS.toString());
        ExternalProgram.require("python3");
        Run run;
        try (WarmLauncher launcher = new WarmLauncher("praetor", scratch)) {
            run = runTests(launcher);
        }
        String output = run.output();
        assertThat(report).as("the report of a run that printed:%n%s", output).exists();
        NodeList tests = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getElementsByTagName("testcase");
        assertThat(tests.getLength()).as(output).isPositive();
        // The report omits errors outside a test, such as a file that does not load.
        DynamicTest status = DynamicTest.dynamicTest(
                "Playwright exits with status 0",
                () -> assertThat(run.status()).as(output).isZero());
        return Stream.concat(
                IntStream.range(0, tests.getLength())
                        .mapToObj(tests::item)
                        .map(Element.class::cast)
                        .map(BrowserTest::toDynamicTest),
                Stream.of(status));
    }

    private record Run(int status, String output) {}

    private static Run runTests(WarmLauncher launcher) throws IOException, InterruptedException {
        Path output = RESULTS.resolve("printed.txt");
        ProcessBuilder builder = new ProcessBuilder("npx", "playwright", "test", "--forbid-only", "--grep", SELECTED)
                .directory(TESTS.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PRAETOR_EXECUTABLE", Executable.path());
        builder.environment().put("PRAETOR_WARM_EXECUTABLE", launcher.path());
        builder.environment().put("PRAETOR_SOAK", Boolean.toString(AgentEnvironment.SOAK));
        Process process = builder.start();
        boolean exited = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        if (!exited) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String text = Files.readString(output);
        assertThat(exited)
                .as("the tests ended in time; they printed:%n%s", text)
                .isTrue();
        return new Run(process.exitValue(), text);
    }

    private static DynamicTest toDynamicTest(Element test) {
        return DynamicTest.dynamicTest(test.getAttribute("classname") + ": " + test.getAttribute("name"), () -> {
            assertThat(test.getElementsByTagName("skipped").getLength())
                    .as("Playwright skipped this test")
                    .isZero();
            // A failed assertion is a failure. Any other exception, such as a locator's timeout, is an error.
            for (String kind : List.of("failure", "error")) {
                NodeList problems = test.getElementsByTagName(kind);
                if (problems.getLength() > 0) {
                    fail(problems.item(0).getTextContent());
                }
            }
        });
    }
}
