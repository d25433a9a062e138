package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every page and section number that a comment cites ({@code semantics.md row 4.4}, {@code cli.md section
 * 2}) exists.
 */
final class CitedPagesTest {

    private static final Path ROOT = Path.of(System.getProperty("maven.multiModuleProjectDirectory", ".."));

    /** Matches a page name and an optional section number, but not the end of a longer file name. */
    private static final Pattern CITATION = Pattern.compile(
            "(?<![\\w/.-])([A-Za-z][A-Za-z-]*)\\.md(?:,?(?: end of)? (?:sections?|rows?)?\\s*(\\d+(?:\\.\\d+)*))?");

    private final Map<String, String> pages = new HashMap<>();

    @Test
    void citedPagesAndSectionsExist() throws IOException {
        TreeSet<String> missing = new TreeSet<>();
        for (Path file : javaFiles()) {
            Matcher citation = CITATION.matcher(oneLine(Files.readString(file)));
            while (citation.find()) {
                String page = page(citation.group(1));
                String number = citation.group(2);
                if (page.isEmpty() || number != null && !hasNumber(page, number)) {
                    missing.add(ROOT.relativize(file) + ": " + citation.group());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static List<Path> javaFiles() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> file.toString().contains("/src/"))
                    .toList();
        }
    }

    /** Joins lines, because a comment may wrap between a page name and its section number. */
    private static String oneLine(String source) {
        return source.replaceAll("\\s*\\n\\s*(?:\\*|//)?\\s*", " ");
    }

    private static boolean hasNumber(String page, String number) {
        String quoted = Pattern.quote(number);
        return Pattern.compile("(?m)^(?:#+ |\\|\\s*)?" + quoted + "(?:[. ]|\\s*\\|)")
                .matcher(page)
                .find();
    }

    /** Returns the text of a page, or an empty string if it does not exist. */
    private String page(String name) {
        return pages.computeIfAbsent(
                name,
                key -> Stream.of(
                                "spec",
                                "docs/reference",
                                "docs",
                                "",
                                "build/distribution/src/main/notices",
                                "interop/src/test/resources/lifecycle")
                        .map(ROOT::resolve)
                        .flatMap(directory ->
                                Stream.of(key, lowerCase(key)).map(file -> directory.resolve(file + ".md")))
                        .filter(Files::exists)
                        .map(CitedPagesTest::read)
                        .findFirst()
                        .orElse(""));
    }

    /** Undoes the capitalization of a page name at the start of a sentence. */
    private static String lowerCase(String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
