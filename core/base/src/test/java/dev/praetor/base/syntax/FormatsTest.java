package dev.praetor.base.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FormatsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        data      | data          | metadata
        data      | a/shop,e/data | data2
        data      | a/data/b      | a/database/b
        /data     | data          | a/data
        ./data    | data          | a/data
        */data    | a/data        | a/b/data
        a/**/data | a/data        | a/metadata
        a/**/data | a/b/c/data    | b/a/data
        a/**      | a/b/c         | ab/c
        jobs/     | a/jobs/b      | a/jobs
        *.conf    | a/b.c.conf    | a/bconf
        a?b       | a=b           | a/b
        a=b       | a=b           | a
        """)
    void matchesAsGitignoreDoes(String pattern, String matching, String other) {
        Formats formats = Formats.parse(List.of(pattern + "=yaml"));

        assertThat(formats.of(matching)).isEqualTo(Syntax.YAML);
        assertThat(formats.of(other)).isNull();
    }

    @Test
    void theLastMatchWinsAndThenTheExtension() {
        Formats formats = Formats.parse(List.of("*.json=jsonc", "raw/=none"));

        assertThat(formats.of("a.json")).isEqualTo(Syntax.JSONC);
        assertThat(formats.of("a.toml")).isEqualTo(Syntax.TOML);
        assertThat(formats.of("raw/a.json")).isEqualTo(Syntax.NONE);
        assertThat(formats.check("raw/a.json", "{".getBytes(UTF_8))).isNull();
        assertThat(formats.check("a.b.json", "undefined".getBytes(UTF_8))).isNotNull();
    }

    @Test
    void aFolderKeyIsNoDocument() {
        assertThat(Formats.parse(List.of("*=json")).check("a/", new byte[0])).isNull();
    }

    @Test
    void doesNotBacktrack() {
        assertThat(Formats.parse(List.of("*a".repeat(30) + "b=xml")).of("a".repeat(10_000)))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        data         | "data" is not PATTERN=FORMAT
        =yaml        | "=yaml" is not PATTERN=FORMAT
        data=ini     | unknown format "ini"; use one of json, jsonc,
        *.{a,b=yaml  | the pattern "*.{a,b" is malformed: missing }
        [z-a]=yaml   | ascending order
        """)
    void namesAnInvalidChoice(String choice, String error) {
        assertThatThrownBy(() -> Formats.parse(List.of(choice))).hasMessageContaining(error);
    }

    /** {@code kv sync -exclude} was released with the JDK's globs. */
    @Test
    void agreesWithTheGlobsOfTheJdk() {
        List<String> parts = List.of("a", "*", "?", "[a-c]", "[!a]", "[b-]", "{a,b*,}", "\\[", ",", "}");
        List<String> letters = List.of("", "a", "b", "d", "-", "[", ",", "}");
        for (String glob : pairs(parts)) {
            PathMatcher oracle = FileSystems.getDefault().getPathMatcher("glob:" + glob);
            for (String name : pairs(letters)) {
                assertThat(NamePattern.of(glob).matches(name))
                        .as("%s on %s", glob, name)
                        .isEqualTo(oracle.matches(Path.of(name)));
            }
        }
    }

    private static List<String> pairs(List<String> parts) {
        return parts.stream()
                .flatMap(first -> parts.stream().map(first::concat))
                .toList();
    }
}
