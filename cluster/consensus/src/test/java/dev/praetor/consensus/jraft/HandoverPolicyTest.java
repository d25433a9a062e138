package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        policy.checkFailed(1, TimeUnit.SECONDS.toNanos(seconds));
        seconds += 60;
        policy.checkPassed();

        assertThat(secondsUntilTransfer(1)).isEqualTo(5);
    }

    @Test
    void aPauseBetweenTwoChecksIsNoOutage() {
        assertThat(policy.checkFailed(1, 0)).isFalse();
        assertThat(policy.checkFailed(1, TimeUnit.MINUTES.toNanos(1))).isFalse();
    }

    @Test
    void followersThatReceiveEntriesAreNotStuck() {
        assertThat(policy.isStuck(Map.of("b", 9L, "c", 3L))).isFalse();
        assertThat(policy.isStuck(Map.of("b", 9L, "c", 4L))).isFalse();
        assertThat(policy.isStuck(Map.of("b", 9L, "c", 4L))).isTrue();
    }

    @Test
    void followersThatWereNotReadyInBetweenAreNotStuck() {
        policy.isStuck(Map.of("b", 9L, "c", 9L));
        assertThat(policy.isStuck(Map.of())).isFalse();
        assertThat(policy.isStuck(Map.of())).isFalse();
        assertThat(policy.isStuck(Map.of("b", 9L, "c", 9L))).isFalse();
    }

    @Test
    void anotherQuorumMayRespondFirst() {
        policy.isStuck(Map.of("b", 900L, "c", 900L, "d", 900L));
        assertThat(policy.isStuck(Map.of("c", 900L, "d", 900L, "e", 800L))).isTrue();
    }

    @Test
    void onlyTheLongestLogsAreElectable() {
        assertThat(HandoverPolicy.electable(Map.of("b", 800L, "c", 900L, "d", 900L)))
                .containsExactlyInAnyOrder("c", "d");
    }

    /** Fails one check per second. */
    private long secondsUntilTransfer(long term) {
        long start = seconds;
        while (!policy.checkFailed(term, TimeUnit.SECONDS.toNanos(seconds))) {
            seconds++;
        }
        return seconds - start;
    }
}
