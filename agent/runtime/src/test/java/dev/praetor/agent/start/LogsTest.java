package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.base.log.SyslogFacility;
import org.junit.jupiter.api.Test;

class LogsTest {

    @Test
    void readsTheSyslogFacilityInAnyCase() throws StartException {
        assertThat(Logs.facility(Settings.DEFAULTS.with(LogKeys.SYSLOG_FACILITY, "daemon")))
                .isEqualTo(SyslogFacility.DAEMON);
    }
}
