package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.key.GossipKeys;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingsTest {

    @Test
    void oversizedIntegerCountsAsTheLargestOne() {
        Settings settings = new Settings(Map.of("retry_max", (1L << 32) + 1));

        assertThat(settings.get(GossipKeys.RETRY_MAX)).isEqualTo(Integer.MAX_VALUE);
    }
}
