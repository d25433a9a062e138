package dev.praetor.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class YamlParserTest {
    private static final String DOCUMENT = """
        ---
        # a comment
        url: http://db:5432/a#b   # another
        "quoted key": 'it''s # text'
        escaped: "a\\tb"
        empty:
        nothing: ~
        flow: {a: [1, "2, 3"], b: null}
        servers:
        - host: a
          ports:
            - 1
            - 2
        - - nested
        literal: |
          one
            two

        folded: >-
          one
          two

          three
        """;

    @Test
    void readsBlocksFlowsAndScalars() {
        assertThat(YamlParser.read(DOCUMENT)).isEqualTo(JsonText.read("""
            {"url": "http://db:5432/a#b", "quoted key": "it's # text", "escaped": "a\\tb", "empty": null,
             "nothing": null, "flow": {"a": ["1", "2, 3"], "b": null},
             "servers": [{"host": "a", "ports": ["1", "2"]}, ["nested"]],
             "literal": "one\\n  two\\n", "folded": "one two\\nthree"}
            """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        a: &hunter2 1;       line 1: a value that starts with '&'
        a: 1|b: *hunter2;    line 2: a value that starts with '*'
        a: !!hunter2 1;      line 1: a value that starts with '!'
        a: 1|a: hunter2;     line 2: duplicate key a
        a: one|  hunter2;    line 2: unexpected indentation
        a: 1|---|b: hunter2; line 2: expected 'key: value'
        a: [1,|  hunter2];   line 1: expected ','
        a: "hunter2;         line 1: quotes must close
        a: b: hunter2;       line 1: unexpected text
        a:|\tb: hunter2;     line 2: tabs
        """)
    void rejectsWhatItCannotReadWithoutQuotingValues(String lines, String message) {
        assertThatExceptionOfType(JsonException.class)
                .isThrownBy(() -> YamlParser.read(lines.replace('|', '\n')))
                .withMessageContaining(message)
                .withMessageNotContaining("hunter2");
    }

    @Test
    void limitsNesting() {
        for (String deep : List.of("- ".repeat(10_000), "a: " + "[".repeat(10_000))) {
            assertThatThrownBy(() -> YamlParser.read(deep)).hasMessageContaining("100 levels");
        }
    }

    @Test
    void mutatedDocumentsParseOrFailWithALineNumber() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        String alphabet = " \n\t\r-:#'\"\\[]{},|>+a\u2003";
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder(DOCUMENT);
            for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(3), "" + alphabet.charAt(random.nextInt(alphabet.length())));
            }
            try {
                YamlParser.read(text.toString());
            } catch (RuntimeException failure) {
                assertThat(failure).as("seed %d: %s", seed, text).hasMessageStartingWith("invalid YAML at line ");
            }
        }
    }
}
