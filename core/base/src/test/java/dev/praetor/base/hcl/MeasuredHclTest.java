package dev.praetor.base.hcl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoQuote;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Inputs that Consul 1.21.4 accepted or rejected with {@code consul validate}, from {@code faults.txt} and
 * {@code values.txt}. Any position or advice after Consul's message is not compared.
 */
class MeasuredHclTest {

    static Stream<String> errors() throws IOException {
        return rows("faults.txt");
    }

    static Stream<String> values() throws IOException {
        return rows("values.txt");
    }

    private static Stream<String> rows(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(MeasuredHclTest.class.getResourceAsStream(name))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Stream.of(text.split("\n", -1))
                    .filter(row ->
                            !row.isEmpty() && !row.startsWith("# Invalid HCL") && !row.startsWith("# Valid HCL"));
        }
    }

    private static byte[] bytes(String row, int part) {
        int bars = row.lastIndexOf(" || ");
        String escaped = part == 0 ? row.substring(0, bars) : row.substring(bars + 4);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int at = 0;
        while (at < escaped.length()) {
            int point = escaped.codePointAt(at);
            at += Character.charCount(point);
            if (point != '\\') {
                out.writeBytes(Character.toString(point).getBytes(StandardCharsets.UTF_8));
                continue;
            }
            char kind = escaped.charAt(at);
            at++;
            switch (kind) {
                case 'n' -> out.write('\n');
                case 'r' -> out.write('\r');
                case 't' -> out.write('\t');
                case 'x' -> {
                    out.write(Integer.parseInt(escaped.substring(at, at + 2), 16));
                    at += 2;
                }
                default -> out.write(kind);
            }
        }
        return out.toByteArray();
    }

    private static String text(String row) {
        return new String(bytes(row, 1), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @MethodSource("errors")
    void rejectsWithPositionAndMessage(String row) {
        assertThatThrownBy(() -> Hcl.parse(bytes(row, 0)))
                .isInstanceOf(HclException.class)
                .extracting(error ->
                        error.getMessage().replaceAll("(?s) \\(line \\d+, column \\d+\\)$|; strings need .*", ""))
                .isEqualTo(text(row));
    }

    @ParameterizedTest
    @MethodSource("values")
    void readsValues(String row) throws HclException {
        Map<String, Object> tree = Hcl.parse(bytes(row, 0));
        if (text(row).startsWith("datacenter ")) {
            Object name = unwrapSingleton(tree.get("datacenter"));
            assertThat("datacenter " + GoQuote.quote(name.toString().toLowerCase(Locale.ROOT)))
                    .isEqualTo(text(row));
            return;
        }
        Object value = unwrapSingleton(unwrapSingleton(tree.getOrDefault("node_name", tree.get("datacenter"))));
        assertThat(type(value) + " " + format(value)).isEqualTo(text(row));
    }

    private static Object unwrapSingleton(Object value) {
        return value instanceof List<?> list && list.size() == 1 ? list.getFirst() : value;
    }

    private static String type(Object value) {
        return switch (value) {
            case Long number -> "int";
            case Double number -> "float64";
            case Boolean flag -> "bool";
            case String text -> "string";
            case HclBlocks blocks -> "[]map[string]interface {}";
            case List<?> list -> "[]interface {}";
            default -> "map[string]interface {}";
        };
    }

    private static String format(Object value) {
        return switch (value) {
            case Double number -> GoNumbers.general(number);
            case List<?> list -> list.stream().map(MeasuredHclTest::format).collect(Collectors.joining(" ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + format(entry.getValue()))
                        .sorted()
                        .collect(Collectors.joining(" ", "map[", "]"));
            default -> value.toString();
        };
    }
}
