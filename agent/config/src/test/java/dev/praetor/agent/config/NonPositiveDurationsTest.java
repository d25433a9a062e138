package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.NonPositive;
import dev.praetor.agent.config.key.ServerKeys;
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
    void onlyValuesThatReachNoTimerCanBeNegative() {
        assertThat(durations().filter(key -> key.nonPositive() == NonPositive.UNCHANGED))
                .allMatch(key -> key.name().endsWith("_leeway") || key.name().contains("reconnect_timeout"));
    }

    /** A file with such a value starts in Consul and in earlier releases, unless the setting has a minimum. */
    @Test
    void onlySettingsWithAMinimumAreRejected() {
        assertThat(durations()
                        .filter(key ->
                                key.nonPositive() == NonPositive.REJECTED || key.nonPositive() == NonPositive.ONLY_ZERO)
                        .map(Key::name))
                .containsExactlyInAnyOrder(
                        "agentless.default_lease",
                        "cleanup.failed_node_after",
                        "enrollment.cert_ttl",
                        "heartbeat_timeout",
                        "history.max_age",
                        "performance.grpc_keepalive_interval",
                        "performance.grpc_keepalive_timeout",
                        "server_rejoin_age_max");
    }

    @Test
    void errorsNameTheSettingAndItsValue() {
        assertThatThrownBy(() -> read(ServerKeys.FAILED_NODE_AFTER, "-1h"))
                .hasMessageContainingAll("cleanup.failed_node_after", "-1h");
    }

    private static void assertRejected(Key<?> key, String value) {
        assertThatThrownBy(() -> read(key, value))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(key.name());
    }

    private static Object read(Key<?> key, String value) throws ConfigException {
        String blocks = key.name().replace(".", " { ");
        String ends = " }".repeat(key.name().split("\\.", -1).length - 1);
        String role = "server = " + !key.name().equals("advertise_reconnect_timeout");
        return ConfigFixture.dev(role, blocks + " = \"" + value + "\"" + ends)
                .settings()
                .get(key);
    }
}
