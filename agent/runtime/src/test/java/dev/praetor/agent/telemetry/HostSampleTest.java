package dev.praetor.agent.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.telemetry.HostSample.Reading;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HostSampleTest {

    @Test
    void reportsMemoryInBytesAndCpuTimeSinceThePreviousSample() {
        HostSample before = new HostSample("", "cpu0 100 0 100 100 0 0 0 0 0 0\n", "");
        HostSample after = new HostSample(
                "MemTotal:  1000 kB\nMemFree:  100 kB\nMemAvailable: 600 kB\nBuffers: 50 kB\nCached: 350 kB\n",
                "cpu  1 1 1 1 1 1 1 1 0 0\ncpu0 160 0 120 200 20 0 0 0 7 0\nintr 1 2 3 4 5 6 7 8 9\n",
                "12.50 3.00\n");
        assertThat(after.readings(before).stream().collect(Collectors.toMap(Reading::name, Reading::value)))
                .containsEntry("host.memory.total", 1_024_000.0)
                .containsEntry("host.memory.used_percent", 50.0)
                .containsEntry("host.cpu.user", 30.0)
                .containsEntry("host.cpu.iowait", 10.0)
                .containsEntry("host.cpu.total", 40.0)
                .containsEntry("host.uptime", 12.0);
    }

    @Test
    void reportsNothingWithoutProc() {
        assertThat(HostSample.EMPTY.readings(HostSample.EMPTY)).isEmpty();
    }
}
