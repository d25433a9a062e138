package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.NonPositive;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sets every declared duration to zero and to a negative value. */
class NonPositiveDurationsTest {

    /** Settings in repeated blocks are validated with their block. */
    static Stream<Key<?>> durations() {
        return AllKeys.current().stream()
                .filter(key -> key.kind() == Kind.DURATION && AllKeys.isSupported(key))
                .filter(key -> !key.name().contains("[]"));
    }

    @ParameterizedTest
    @MethodSource("durations")
    void followsItsDeclaration(Key<?> key) throws ConfigException {
        switch (key.nonPositive()) {
            case REJECTED -> {
                assertRejected(key, "0");
                assertRejected(key, "-1s");
            }
            case ONLY_ZERO -> {
                assertThat(read(key, "0")).isEqualTo(Duration.ZERO);
                assertRejected(key, "-1s");
            }
            case ZERO -> assertThat(List.of(read(key, "0"), read(key, "-1s"))).containsOnly(Duration.ZERO);
            case DEFAULT -> {
                assertThat((Duration) key.defaultValue()).isPositive();
                assertThat(List.of(read(key, "0"), read(key, "-1s"))).containsOnly(key.defaultValue(true, true));
            }
            case UNCHANGED -> assertThat(read(key, "-1s")).isEqualTo(Duration.ofSeconds(-1));
        }
    }

    @Test
    void onlyLeewaysCanBeNegative() {
        assertThat(durations().filter(key -> key.nonPositive() == NonPositive.UNCHANGED))
                .allMatch(key -> key.name().endsWith("_leeway"));
    }

    @Test
    void errorsNameTheSettingAndItsValue() {
        ConfigFixture.assertCollected("max_query_time = \"0\"", "max_query_time: duration '0' must be positive");
        ConfigFixture.assertCollected(
                "reconnect_timeout = \"-1h\"", "reconnect_timeout: duration '-1h' cannot be negative");
    }

    private static void assertRejected(Key<?> key, String value) {
        assertThatThrownBy(() -> read(key, value))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(key.name());
    }

    private static Object read(Key<?> key, String value) throws ConfigException {
        String blocks = key.name().replace(".", " { ");
        String ends = " }".repeat(key.name().split("\\.", -1).length - 1);
        return ConfigFixture.dev(blocks + " = \"" + value + "\"" + ends)
                .settings()
                .get(key);
    }
}
