package dev.praetor.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Compiles and runs the examples in this library's documentation. */
class ExamplesTest {

    private static final Path SOURCES = Path.of("src/main/java/dev/praetor/testing");
    private static final Path PAGE = Path.of("../../docs/develop/java/testing.md");

    private static final String SNIPPET_START = "{@snippet lang = java :\n";
    private static final Pattern CODE_BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    private static final String IMPORTS = """
        import static dev.praetor.testing.PraetorAssertions.assertThat;
        import static org.assertj.core.api.Assertions.assertThat;
        import dev.praetor.client.*;
        import dev.praetor.testing.*;
        import java.time.*;
        import org.junit.jupiter.api.*;
        import org.junit.jupiter.api.extension.*;
        """;

    @Test
    void allExamplesPass(@TempDir Path directory) throws IOException {
        List<String> examples = CODE_BLOCK
                .matcher(Files.readString(PAGE))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(ArrayList::new));
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String text = Files.readString(file);
                for (int at = text.indexOf(SNIPPET_START); at >= 0; at = text.indexOf(SNIPPET_START, at + 1)) {
                    examples.add(code(text.substring(at + SNIPPET_START.length())));
                }
            }
        }
        // One example only shows where a Spring annotation goes and contains no test.
        examples.removeIf(code -> code.contains("…"));
        assertThat(examples).hasSizeGreaterThan(5);

        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"), "-d", directory.toString()));
        for (int index = 0; index < examples.size(); index++) {
            Path source = directory.resolve("Example" + index + ".java");
            Files.writeString(
                    source,
                    "package example" + index + ";\n" + imports(examples.get(index)) + test(examples.get(index)));
            arguments.add(source.toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        assertThat(run(directory)).isEmpty();
    }

    /** An example that shows its static imports must compile with those alone. */
    private static String imports(String code) {
        return code.startsWith("import static") ? IMPORTS.replaceAll("import static .*\n", "") : IMPORTS;
    }

    /** Returns the code up to the brace that closes the snippet. */
    private static String code(String text) {
        int open = 1;
        int end = 0;
        while (open > 0) {
            char next = text.charAt(end++);
            open += next == '{' ? 1 : next == '}' ? -1 : 0;
        }
        return text.substring(0, end - 1)
                .lines()
                .map(line -> line.replaceFirst("^ \\* ?", ""))
                .collect(Collectors.joining("\n"));
    }

    /** Wraps an example in a test class unless it already is one. */
    private static String test(String code) {
        if (code.contains("class ")) {
            return code;
        }
        if (code.startsWith("@")) {
            return "class Example {\n" + code + "\n@Test void starts() {}\n}\n";
        }
        return "@PraetorTest class Example {\n@Test void holds(PraetorServer server) {\n"
                + "server.register(\"web\", 80, Duration.ofHours(1));\n"
                + "server.client().keys().put(\"app/color\", \"blue\");\n" + code + "\n}\n}\n";
    }

    /** Runs the examples and returns the failures' stack traces. */
    private static String run(Path classes) throws IOException {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            thread.setContextClassLoader(loader);
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                                    .build(),
                            results);
        } finally {
            thread.setContextClassLoader(before);
        }
        assertThat(results.getSummary().getTestsSucceededCount()).isGreaterThan(5);
        StringWriter failures = new StringWriter();
        results.getSummary()
                .getFailures()
                .forEach(failure -> failure.getException().printStackTrace(new PrintWriter(failures, true)));
        return failures.toString();
    }
}
