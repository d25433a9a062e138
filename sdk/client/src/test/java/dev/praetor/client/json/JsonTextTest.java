package dev.praetor.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.praetor.build.AllocatedBytes;
import dev.praetor.build.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests JSON parsing and writing (RFC 8259). */
final class JsonTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[]",
                "null",
                "true",
                "false",
                "0",
                "-12.50",
                "\"\"",
                "{\"a\":[1,{\"b\":null}],\"c\":\"d\"}",
                "\"a\\\"b\\\\c\\nd\\u0001e\u00e4\""
            })
    void roundTrips(String text) {
        assertThat(JsonText.write(JsonText.read(text))).isEqualTo(text);
    }

    @Test
    void copiesAStringWithoutEscapesOnlyOnce() {
        String text = "[" + ("\"" + "v".repeat(1000) + "\",").repeat(100) + "null]";
        assertThat(AllocatedBytes.by(() -> JsonText.read(text))).isLessThan(text.length() * 3L / 2);
    }

    @Test
    void allocatesNoMatcherForEachNumber() {
        String text = "[" + "12345,".repeat(1000) + "null]";
        assertThat(AllocatedBytes.by(() -> JsonText.read(text))).isLessThan(1000 * 200);
    }

    @Test
    void readsSpacesAndEscapes() {
        assertThat(JsonText.read(" { \"a\" : [ \"\\/\\b\\f\\r\\t\\u00E4\" , true ]\n} "))
                .isEqualTo(Map.of("a", List.of("/\b\f\r\t\u00e4", true)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|expected a value at character 1, got end of input",
                "{\"a\" 1}|expected ':' at character 6, got '1'",
                "{\"a\":1,}|expected a quoted name at character 8, got '}'",
                "[1 2]|expected ',' or ']' at character 4, got '2'",
                "[1,]|expected a value at character 4, got ']'",
                "\"abc|expected '\"' at character 5, got end of input",
                "\"\\x\"|expected an escape sequence at character 3, got 'x'",
                "\"\\u12g4\"|expected a hexadecimal digit at character 6, got 'g'",
                "nul|expected a value at character 1, got 'n'",
                "01|expected end of input at character 2, got '1'",
                "1 x|expected end of input at character 3, got 'x'"
            })
    void syntaxErrorGivesPosition(String text, String message) {
        assertThatExceptionOfType(JsonException.class)
                .isThrownBy(() -> JsonText.read(text))
                .withMessage("invalid JSON: " + message);
    }

    @Test
    void rejectsExcessiveNesting() {
        assertThatExceptionOfType(JsonException.class)
                .isThrownBy(() -> JsonText.read("[".repeat(100_000)))
                .withMessageContaining("more than 500 levels");
    }

    @Test
    void rejectsWritingNaN() {
        assertThatExceptionOfType(JsonException.class).isThrownBy(() -> JsonText.write(List.of(Double.NaN)));
    }

    /** Parsing any input either returns a value or throws {@link JsonException}. */
    @Test
    void corruptedInputParsesOrThrowsJsonException() {
        Random random = new Random(Seed.VALUE);
        int values = 0;
        for (int i = 0; i < 2_000; i++) {
            String text = JsonText.write(tree(random, 3));
            int at = random.nextInt(text.length());
            String damaged =
                    text.substring(0, at) + "{}[]\",:\\u0 1e-".charAt(random.nextInt(14)) + text.substring(at + 1);
            assertThat(JsonText.write(JsonText.read(text))).isEqualTo(text);
            try {
                JsonText.read(damaged);
                values++;
            } catch (JsonException rejected) {
                assertThat(rejected).hasMessageStartingWith("invalid JSON: ");
            }
        }
        assertThat(values).isBetween(100, 1_900);
    }

    private static Object tree(Random random, int depth) {
        int kind = random.nextInt(depth == 0 ? 3 : 5);
        if (kind == 0) {
            return random.nextInt();
        }
        if (kind == 1) {
            return random.nextBoolean();
        }
        if (kind == 2) {
            return random.ints(random.nextInt(5), 0, 300)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
        }
        List<Object> parts = new ArrayList<>();
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            Object part = tree(random, depth - 1);
            parts.add(part);
            members.put("m" + i, part);
        }
        return kind == 3 ? parts : members;
    }
}
