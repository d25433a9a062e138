package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.check.CheckCidrs;
import dev.praetor.model.agentless.AgentlessSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentlessConfigTest {

    @Test
    void devModeAddsLoopbackToTheConfiguredNetworks() throws ConfigException {
        AgentlessSettings settings =
                AgentlessConfig.of(ConfigFixture.dev("agentless { check_cidrs = [\"10.1.0.0/16\"] }"));
        assertThat(settings.agentApi()).isFalse();
        assertThat(settings.checkCidrs()).containsExactly("10.1.0.0/16", "127.0.0.0/8", "::1/128");
    }

    @ParameterizedTest
    @CsvSource({"default_lease, \"4s\", 4s", "max_checks, 0, 0", "check_cidrs, [\"10.0.0.1\"], 10.0.0.1"})
    void errorNamesTheSettingAndItsValue(String key, String value, String shown) {
        assertThatThrownBy(() -> ConfigFixture.dev("agentless { " + key + " = " + value + " }"))
                .hasMessageContainingAll("agentless." + key, shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"010.0.0.0/8", "::ffff:10.0.0.0/104"})
    void networkThatReleasedVersionsIgnoreOnlyCausesAWarning(String network) throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev("agentless { check_cidrs = [\"" + network + "\"] }");
        assertThat(config.warnings()).anyMatch(warning -> warning.contains("ignores the network \"" + network));
        assertThat(CheckCidrs.parse(AgentlessConfig.of(config).checkCidrs()))
                .isEqualTo(CheckCidrs.parse(List.of("127.0.0.0/8", "::1/128")));
    }

    @Test
    void nameIsReservedOnlyWithTheAgentApi() throws ConfigException {
        assertThat(ConfigFixture.dev("node_name = \"agentless\"").node().name()).isEqualTo("agentless");
        assertThatThrownBy(() -> ConfigFixture.dev("node_name = \"Agentless\" agentless { agent_api = true }"))
                .hasMessageContainingAll("node_name", "reserved");
    }
}
