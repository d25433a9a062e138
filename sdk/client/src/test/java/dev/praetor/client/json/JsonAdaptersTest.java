package dev.praetor.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JSON adapters. */
final class JsonAdaptersTest {

    enum Colour {
        RED,
        BLUE
    }

    record Pool(int size, Duration timeout) {
        Pool {
            if (size < 0) {
                throw new IllegalArgumentException("size is below 0");
            }
        }
    }

    record Everything(
            String text,
            Colour colour,
            boolean on,
            long large,
            double share,
            BigDecimal price,
            BigInteger huge,
            Instant since,
            URI home,
            UUID id,
            Optional<Integer> maybe,
            List<Pool> pools,
            Set<Colour> colours,
            Map<String, List<String>> tags) {}

    record Tree(String name, List<Tree> below) {}

    record Raw(Object anything) {}

    private static <T> T read(Class<T> type, String text) {
        return JsonAdapters.read(JsonAdapters.of(type), text);
    }

    private static <T> String write(Class<T> type, T value) {
        return JsonText.write(JsonAdapters.of(type).write(value));
    }

    @Test
    void recordRoundTrips() {
        Everything all = new Everything(
                "a\"b",
                Colour.BLUE,
                true,
                Long.MIN_VALUE,
                0.1,
                new BigDecimal("1.50"),
                BigInteger.TWO.pow(100),
                Instant.parse("2026-01-31T12:00:00Z"),
                URI.create("http://a/b"),
                new UUID(1, 2),
                Optional.of(7),
                List.of(new Pool(8, Duration.ofMillis(1500))),
                Set.of(Colour.RED),
                Map.of("a", List.of("b", "c")));
        assertThat(read(Everything.class, write(Everything.class, all))).isEqualTo(all);
        Tree tree = new Tree("a", List.of(new Tree("b", List.of())));
        assertThat(read(Tree.class, write(Tree.class, tree))).isEqualTo(tree);
    }

    @Test
    void writesPlainNamesAndDurations() {
        assertThat(write(Pool.class, new Pool(8, Duration.ofSeconds(90))))
                .isEqualTo("{\"size\":8,\"timeout\":\"1m30s\"}");
    }

    @Test
    void missingFieldsAreNullZeroOrEmpty() {
        assertThat(read(Everything.class, "{\"unknown\":1,\"text\":null}"))
                .isEqualTo(new Everything(
                        null,
                        null,
                        false,
                        0,
                        0,
                        null,
                        null,
                        null,
                        null,
                        null,
                        Optional.empty(),
                        List.of(),
                        Set.of(),
                        Map.of()));
    }

    @Test
    void missingFieldsUseDefaults() {
        Pool defaults = new Pool(4, Duration.ofSeconds(5));
        assertThat(JsonAdapters.of(Pool.class).read(Map.of("size", "6"), "", defaults))
                .isEqualTo(new Pool(6, Duration.ofSeconds(5)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"size\":\"many\"}|size: expected an integer, got \"many\"",
                "{\"size\":1.5}|size: expected an integer, got 1.5",
                "{\"size\":3000000000}|size: expected an integer, got 3000000000",
                "{\"size\":[1]}|size: expected an integer, got [1]",
                "{\"timeout\":5}|timeout: expected a duration such as 1m30s, got 5",
                "{\"timeout\":\"5 s\"}|timeout: expected a duration such as 1m30s, got \"5 s\"",
                "{\"size\":-1}|Pool rejected the value: size is below 0",
                "blue|expected an object, got \"blue\"",
                "{|invalid JSON: expected a quoted name at character 2, got end of input"
            })
    void mismatchNamesFieldAndValue(String text, String message) {
        assertThatExceptionOfType(JsonException.class)
                .isThrownBy(() -> read(Pool.class, text))
                .withMessage(message);
    }

    @Test
    void mismatchNamesListIndex() {
        assertThatExceptionOfType(JsonException.class)
                .isThrownBy(() -> read(Everything.class, "{\"pools\":[{\"size\":1},{\"size\":true}]}"))
                .withMessage("pools[1].size: expected an integer, got true");
    }

    @Test
    void scalarsNeedNoQuotes() {
        assertThat(read(Duration.class, "5s"))
                .isEqualTo(read(Duration.class, "\"5s\""))
                .isEqualTo(Duration.ofSeconds(5));
        assertThat(read(Colour.class, "RED\n")).isEqualTo(Colour.RED);
        assertThat(read(int.class, "7")).isEqualTo(7);
        assertThat(read(Boolean.class, "true")).isTrue();
    }

    @Test
    void rejectsUnsupportedTypes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonAdapters.of(Raw.class))
                .withMessageStartingWith("Cannot map to JSON: java.lang.Object.");
    }

    @ParameterizedTest
    @CsvSource({"1h,PT1H", "1h0m30s,PT1H30S", "1500ms,PT1.5S", "-5s,PT-5S", "10us,PT0.00001S", "0,PT0S", "PT2M,PT2M"})
    void readsDurationsAsConsulWritesThem(String text, Duration duration) {
        assertThat(DurationText.read(text)).isEqualTo(duration);
        assertThat(DurationText.read(DurationText.write(duration))).isEqualTo(duration);
    }
}
