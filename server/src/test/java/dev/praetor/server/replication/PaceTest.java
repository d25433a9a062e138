package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scheduling of replication rounds: semantics.md 11.12. */
class PaceTest {

    private static final long START = -5_000_000_000L;

    @Test
    void allowsBurstOfFiveThenOnePerSecond() {
        Pace pace = Pace.ofAccessControl(START);
        long now = START;
        List<Long> seconds = new ArrayList<>();
        for (int round = 0; round < 8; round++) {
            now += pace.untilNext(now).toNanos();
            seconds.add(Duration.ofNanos(now - START).toSeconds());
            pace = pace.begun(now).succeeded();
        }
        assertThat(seconds).containsExactly(0L, 0L, 0L, 0L, 0L, 1L, 2L, 3L);
    }

    @Test
    void burstRefillsAfterIdlePeriod() {
        Pace pace = Pace.ofAccessControl(START);
        for (int round = 0; round < 5; round++) {
            pace = pace.begun(START);
        }
        long later = START + Duration.ofMinutes(1).toNanos();
        for (int round = 0; round < 5; round++) {
            assertThat(pace.untilNext(later)).isZero();
            pace = pace.begun(later);
        }
        assertThat(pace.untilNext(later)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void backsOffUntilRoundSucceeds() {
        assertThat(pauses(Pace.ofAccessControl(START))).containsExactly(2L, 4L, 8L, 16L, 16L, 16L, 16L, 16L);
        assertThat(pauses(Pace.ofOthers(START))).containsExactly(1L, 2L, 4L, 8L, 16L, 16L, 16L, 16L);
        Pace recovered = Pace.ofOthers(START).failed().failed().succeeded();
        assertThat(recovered.untilNext(START)).isZero();
        assertThat(recovered.failed().untilNext(START)).isEqualTo(Duration.ofSeconds(1));
    }

    private static List<Long> pauses(Pace first) {
        List<Long> pauses = new ArrayList<>();
        Pace pace = first;
        for (int failure = 0; failure < 8; failure++) {
            pace = pace.failed();
            pauses.add(pace.untilNext(START).toSeconds());
        }
        return pauses;
    }
}
