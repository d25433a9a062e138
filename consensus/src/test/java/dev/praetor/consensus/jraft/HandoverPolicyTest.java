package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HandoverPolicyTest {

    private final HandoverPolicy policy = new HandoverPolicy();
    private long seconds;

    @Test
    void failedTransfersBackOffAndRotateAcrossTerms() {
        List<Long> waits = new ArrayList<>();
        List<String> successors = new ArrayList<>();
        for (long term = 1; term <= 8; term++) {
            waits.add(secondsUntilTransfer(term));
            successors.add(policy.successor(List.of("c", "b")));
            policy.transferFailed();
        }
        assertThat(waits).containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 320L, 320L);
        assertThat(successors).startsWith("b", "c", "b");
    }

    @Test
    void aPassingCheckStartsOver() {
        secondsUntilTransfer(1);
        policy.transferFailed();
        policy.unreachable(1, TimeUnit.SECONDS.toNanos(seconds));
        seconds += 60;
        policy.reachable();

        assertThat(secondsUntilTransfer(1)).isEqualTo(5);
    }

    @Test
    void aPauseBetweenTwoChecksIsNoOutage() {
        assertThat(policy.unreachable(1, 0)).isFalse();
        assertThat(policy.unreachable(1, TimeUnit.MINUTES.toNanos(1))).isFalse();
    }

    /** Fails one check per second. */
    private long secondsUntilTransfer(long term) {
        long start = seconds;
        while (!policy.unreachable(term, TimeUnit.SECONDS.toNanos(seconds))) {
            seconds++;
        }
        return seconds - start;
    }
}
