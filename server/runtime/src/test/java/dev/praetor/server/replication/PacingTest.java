package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scheduling of replication rounds: semantics.md 11.12. */
class PacingTest {

    private static final long START = -5_000_000_000L;

    @Test
    void allowsBurstOfFiveThenOnePerSecond() {
        Pacing pacing = Pacing.forAcls(START);
        long now = START;
        List<Long> seconds = new ArrayList<>();
        for (int round = 0; round < 8; round++) {
            now += pacing.untilNext(now).toNanos();
            seconds.add(Duration.ofNanos(now - START).toSeconds());
            pacing = pacing.started(now).succeeded();
        }
        assertThat(seconds).containsExactly(0L, 0L, 0L, 0L, 0L, 1L, 2L, 3L);
    }

    @Test
    void burstRefillsAfterIdlePeriod() {
        Pacing pacing = Pacing.forAcls(START);
        for (int round = 0; round < 5; round++) {
            pacing = pacing.started(START);
        }
        long later = START + Duration.ofMinutes(1).toNanos();
        for (int round = 0; round < 5; round++) {
            assertThat(pacing.untilNext(later)).isZero();
            pacing = pacing.started(later);
        }
        assertThat(pacing.untilNext(later)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void backsOffUntilRoundSucceeds() {
        assertThat(backoffs(Pacing.forAcls(START))).containsExactly(2L, 4L, 8L, 16L, 16L, 16L, 16L, 16L);
        assertThat(backoffs(Pacing.standard(START))).containsExactly(1L, 2L, 4L, 8L, 16L, 16L, 16L, 16L);
        Pacing recovered = Pacing.standard(START).failed().failed().succeeded();
        assertThat(recovered.untilNext(START)).isZero();
        assertThat(recovered.failed().untilNext(START)).isEqualTo(Duration.ofSeconds(1));
    }

    private static List<Long> backoffs(Pacing first) {
        List<Long> delays = new ArrayList<>();
        Pacing pacing = first;
        for (int failure = 0; failure < 8; failure++) {
            pacing = pacing.failed();
            delays.add(pacing.untilNext(START).toSeconds());
        }
        return delays;
    }
}
