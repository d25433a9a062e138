package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.protocol.settings.CleanupSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CleanupConfigTest {

    private static CleanupSettings read(String block) throws ConfigException {
        return CleanupConfig.of(ConfigFixture.dev("cleanup { " + block + " }").settings());
    }

    @Test
    void isOffUntilConfigured() throws ConfigException {
        assertThat(read("").enabled()).isFalse();
        assertThat(read("failed_node_after = \"5s\", max_failed_share = 1"))
                .isEqualTo(new CleanupSettings(Duration.ofSeconds(5), 1));
    }

    @ParameterizedTest
    @CsvSource({"failed_node_after, 4.9s", "failed_node_after, -1m", "failed_node_after, soon"})
    void rejectsInvalidTimeout(String key, String value) {
        assertThatThrownBy(() -> read(key + " = \"" + value + "\"")).hasMessageContainingAll("cleanup." + key, value);
    }

    @ParameterizedTest
    @CsvSource({"-0.1", "30"})
    void rejectsInvalidShare(String value) {
        assertThatThrownBy(() -> read("max_failed_share = " + value))
                .hasMessageContainingAll("cleanup.max_failed_share", value);
    }
}
