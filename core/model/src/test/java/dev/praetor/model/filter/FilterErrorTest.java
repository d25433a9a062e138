package dev.praetor.model.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.catalog.NodeServiceSelectors;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Invalid filters get the messages that Consul 1.21.4 returned for the same expressions (semantics.md 15.4). */
class FilterErrorTest {

    static Stream<Arguments> rejected() throws IOException {
        try (InputStream table = FilterErrorTest.class.getResourceAsStream("refused.tsv")) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split("\t", -1))
                    .map(columns -> Arguments.of(text(columns[0]), text(columns[1])));
        }
    }

    private static String text(String json) {
        return JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.STRING, JsonMode.STRICT);
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void matchesConsulsMessages(String expression, String message) {
        assertThatThrownBy(() -> Filter.compile(expression, NodeServiceSelectors.ALL))
                .isInstanceOf(FilterException.class)
                .hasMessage(message);
    }

    @Test
    void distinguishesSyntaxErrorsFromSemanticErrors() {
        assertThat(rejection("@").isSyntax()).isTrue();
        assertThat(rejection("Nope == 1").isSyntax()).isFalse();
        assertThat(rejection("Port == x").isSyntax()).isFalse();
        assertThat(rejection("ID matches `[`").isSyntax()).isFalse();
    }

    @Test
    void rejectsDeeplyNestedParentheses() {
        int max = Parser.MAX_NESTING;
        assertThat(Filter.compile(nested(max), NodeServiceSelectors.ALL).isEmpty())
                .isFalse();
        assertThat(rejection(nested(max + 1)))
                .hasMessage("1:258 (257): rule \"grouping\": More than 256 nested parentheses");
        assertThat(rejection("(".repeat(60_000))).hasMessageContaining("nested parentheses");
    }

    /** Repetitions may add at most 4,000 states, because each one costs memory and time on every row. */
    @Test
    void rejectsExcessiveRepetition() {
        assertThat(Filter.compile("ID matches `" + "x{1000}".repeat(4) + "`", NodeServiceSelectors.ALL)
                        .isEmpty())
                .isFalse();
        for (String pattern :
                List.of("x{1000}".repeat(5), "(abcd){999}{1}(abcd){999}", "\\pL".repeat(100), "[\\pL\\d]{80}")) {
            assertThat(rejection("ID matches `" + pattern + "`"))
                    .hasMessageContaining("error parsing regexp: expression too large: `" + pattern + "`");
        }
    }

    @Test
    void rejectsOverlongPatterns() {
        assertThat(rejection("ID matches `" + "a".repeat(32_769) + "`"))
                .hasMessageContaining("expression too long: 32769 characters, at most 32768");
    }

    /** Users list many names, and literal alternatives cost no more than their length. */
    @Test
    void acceptsAPatternOfTwoThousandNames() {
        String names = "service-name|".repeat(2_000) + "web";
        assertThat(Filter.compile("ID matches `" + names + "`", NodeServiceSelectors.ALL)
                        .isEmpty())
                .isFalse();
    }

    @Test
    void rejectsOverlongExpressions() {
        assertThat(rejection("(".repeat(70_000))).hasMessage("expression of 70000 characters, at most 65536");
    }

    private static String nested(int depth) {
        return "(".repeat(depth) + "ID == a" + ")".repeat(depth);
    }

    private static FilterException rejection(String expression) {
        try {
            Filter.compile(expression, NodeServiceSelectors.ALL);
        } catch (FilterException error) {
            return error;
        }
        throw new AssertionError("not refused: " + expression);
    }
}
