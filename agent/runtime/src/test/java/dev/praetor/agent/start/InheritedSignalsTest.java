package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** proc(5), the line SigIgn of /proc/pid/status. */
class InheritedSignalsTest {

    @Test
    void readsTheMaskOfIgnoredSignals() {
        String underNohup = "Name:\tjava\nSigBlk:\t0000000000000003\nSigIgn:\t0000000000000001\n";
        assertThat(InheritedSignals.isIgnored(underNohup, InheritedSignals.HANGUP))
                .isTrue();
        assertThat(InheritedSignals.isIgnored(underNohup, 2)).isFalse();
        assertThat(InheritedSignals.isIgnored("SigIgn:\t8000000000001000\n", 64))
                .isTrue();
        assertThat(InheritedSignals.isIgnored("SigBlk:\t0000000000000001\n", 1)).isFalse();
    }
}
