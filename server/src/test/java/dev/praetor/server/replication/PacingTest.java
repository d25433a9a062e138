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
        Pacing pace = Pacing.forAcls(START);
        long now = START;
        List<Long> seconds = new ArrayList<>();
        for (int round = 0; round < 8; round++) {
            now += pace.untilNext(now).toNanos();
            seconds.add(Duration.ofNanos(now - START).toSeconds());
            pace = pace.started(now).succeeded();
        }
        assertThat(seconds).containsExactly(0L, 0L, 0L, 0L, 0L, 1L, 2L, 3L);
    }

    @Test
    void burstRefillsAfterIdlePeriod() {
        Pacing pace = Pacing.forAcls(START);
        for (int round = 0; round < 5; round++) {
            pace = pace.started(START);
        }
        long later = START + Duration.ofMinutes(1).toNanos();
        for (int round = 0; round < 5; round++) {
            assertThat(pace.untilNext(later)).isZero();
            pace = pace.started(later);
        }
        assertThat(pace.untilNext(later)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void backsOffUntilRoundSucceeds() {
        assertThat(pauses(Pacing.forAcls(START))).containsExactly(2L, 4L, 8L, 16L, 16L, 16L, 16L, 16L);
        assertThat(pauses(Pacing.standard(START))).containsExactly(1L, 2L, 4L, 8L, 16L, 16L, 16L, 16L);
        Pacing recovered = Pacing.standard(START).failed().failed().succeeded();
        assertThat(recovered.untilNext(START)).isZero();
        assertThat(recovered.failed().untilNext(START)).isEqualTo(Duration.ofSeconds(1));
    }

    private static List<Long> pauses(Pacing first) {
        List<Long> pauses = new ArrayList<>();
        Pacing pace = first;
        for (int failure = 0; failure < 8; failure++) {
            pace = pace.failed();
            pauses.add(pace.untilNext(START).toSeconds());
        }
        return pauses;
    }
}
