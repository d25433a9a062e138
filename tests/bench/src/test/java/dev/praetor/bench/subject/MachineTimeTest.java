package dev.praetor.bench.subject;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineTimeTest {

    @Test
    void countsDiskWaitsAsIdleAndGuestTimeOnce() {
        MachineTime before = MachineTime.parse("cpu  100 0 100 100 0 0 0 0 0 0");
        MachineTime after = MachineTime.parse("cpu  140 5 115 120 5 0 5 10 30 0");

        assertThat(after.idlePercentSince(before)).isEqualTo(25);
    }
}
