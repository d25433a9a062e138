package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.template.LocalHost;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeartbeatConfigTest {

    private static Settings load(boolean server, String hcl) throws ConfigException {
        String base = "data_dir = \"/tmp/data\"\nbind_addr = \"127.0.0.1\"\nserver = " + server + "\n";
        ConfigSources sources =
                new ConfigSources(false, Map.of(), Map.of(), List.of(), "", List.of(base + hcl), List.of(), "host");
        return ConfigLoader.load(sources, new HostAddresses(new LocalHost(List.of(), "")))
                .settings();
    }

    @Test
    void onlyAClientAgentCanDisableGossipAndThenHasNoCoordinate() throws ConfigException {
        String disabled = "gossip_lan { enabled = false }";
        assertThat(HeartbeatConfig.hasCoordinate(load(false, ""))).isTrue();
        assertThat(HeartbeatConfig.hasCoordinate(load(false, disabled))).isFalse();
        assertThatThrownBy(() -> load(true, disabled)).hasMessageContaining("only on client agents");
    }

    @Test
    void acceptsOnlyTimeoutsWithinTheRange() throws ConfigException {
        assertThat(HeartbeatConfig.timings(load(true, ""))).isEqualTo(HeartbeatTimings.DEFAULT);
        for (Duration valid : List.of(HeartbeatTimings.MIN_TIMEOUT, HeartbeatTimings.MAX_TIMEOUT)) {
            assertThat(HeartbeatConfig.timings(load(true, timeout(valid))).timeout())
                    .isEqualTo(valid);
        }
        for (Duration invalid :
                List.of(HeartbeatTimings.MIN_TIMEOUT.minusMillis(1), HeartbeatTimings.MAX_TIMEOUT.plusMillis(1))) {
            assertThatThrownBy(() -> load(true, timeout(invalid)))
                    .hasMessageContaining("heartbeat_timeout must be from");
        }
    }

    private static String timeout(Duration value) {
        return "heartbeat_timeout = \"" + value.toMillis() + "ms\"";
    }
}
