package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallsTest {

    private Duration timeout = Duration.ofMillis(1_500);
    private final Stalls stalls = new Stalls();
    private long now = Long.MAX_VALUE - 1_000;

    private long allowanceAfter(long... gapsMillis) {
        Duration allowance = stalls.observe(now, timeout);
        for (long gap : gapsMillis) {
            now += Duration.ofMillis(gap).toNanos();
            allowance = stalls.observe(now, timeout);
        }
        return allowance.toMillis();
    }

    private long allowanceAfterRunning(long millis) {
        return allowanceAfter(LongStream.generate(() -> 100).limit(millis / 100).toArray());
    }

    @Test
    void ignoresSlightlyLateObservations() {
        assertThat(allowanceAfter(200, 390, 400, 300, 400)).isZero();
    }

    @Test
    void forgetsASingleStallOfAnyLengthAfterOneTimeout() {
        assertThat(allowanceAfter(100, 60_000)).isEqualTo(15_000);
        assertThat(allowanceAfterRunning(1_500)).isZero();
    }

    /** JRaft checks the leader once per timeout, so the election starts at most one timeout after the expected value. */
    @ParameterizedTest
    @CsvSource({"600, 3500", "1500, 3500", "3000, 3500", "4000, 4000"})
    void earlierPausesLeaveTimeForAnElectionWithinTheHoldTimeout(long configured, long extended) {
        timeout = Duration.ofMillis(configured);
        for (int pause = 0; pause < 4; pause++) {
            allowanceAfterRunning(1_800);
            allowanceAfter(1_200);
        }
        assertThat(configured + allowanceAfterRunning(configured)).isEqualTo(extended);
    }

    @Test
    void coversAStutterFromItsFirstPause() {
        assertThat(allowanceAfter(500)).isEqualTo(300 + 2_000);
        assertThat(allowanceAfter(100, 900)).isEqualTo(300 + 700 + 2_000);
    }

    @Test
    void anEndlessStutterStillDetectsASilentLeader() {
        for (int pause = 0; pause < 100; pause++) {
            assertThat(allowanceAfter(200, 900)).isBetween(2_700L, 4_800L);
        }
    }

    @Test
    void growsUpToTenTimeoutsWhileTheProcessHardlyRuns() {
        assertThat(allowanceAfter(3_000, 3_000)).isEqualTo(7_600);
        assertThat(allowanceAfter(3_000, 3_000, 3_000)).isEqualTo(15_000);
    }

    @Test
    void forgetsStallsAfterTwentyTimeouts() {
        allowanceAfter(500, 500);
        for (int observation = 0; observation < 295; observation++) {
            assertThat(allowanceAfter(100)).isPositive();
        }
        assertThat(allowanceAfter(100)).isZero();
    }

    /** Two threads can read the clock in one order and report in the other. */
    @Test
    void ignoresAnOutdatedObservation() {
        allowanceAfter(400);
        assertThat(allowanceAfter(-400, 500)).isZero();
    }
}
