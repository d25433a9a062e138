package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.key.LogKeys;
import org.junit.jupiter.api.Test;

/**
 * {@code enable_syslog}, {@code syslog_facility} and {@code limits.request_limits} reach the runtime configuration
 * (config.md sections 3 and 6).
 */
class LimitsAndSyslogTest {

    @Test
    void hasDefaults() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev();
        assertThat(config.get(LogKeys.ENABLE_SYSLOG)).isFalse();
        assertThat(config.get(LogKeys.SYSLOG_FACILITY)).isEqualTo("LOCAL0");
        assertThat(config.requestLimits())
                .isEqualTo(new RequestLimits(
                        RequestLimits.Mode.DISABLED, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY));
    }

    @Test
    void readsConfiguredValues() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev(
                "enable_syslog = true syslog_facility = \"daemon\"",
                "limits { request_limits { mode = \"permissive\" read_rate = 100 write_rate = 2.5 } }");
        assertThat(config.get(LogKeys.ENABLE_SYSLOG)).isTrue();
        assertThat(config.get(LogKeys.SYSLOG_FACILITY)).isEqualTo("daemon");
        assertThat(config.requestLimits()).isEqualTo(new RequestLimits(RequestLimits.Mode.PERMISSIVE, 100, 2.5));
    }
}
