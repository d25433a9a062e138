package dev.praetor.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExpiryClockTest {

    private static final Duration WEEK = Duration.ofDays(7);

    private final ManualClock clock = new ManualClock();
    private final Instant start = Instant.ofEpochMilli(clock.wallMillis());
    private final ExpiryClock expiry = new ExpiryClock(clock);

    @Test
    void followsAForwardStepOnlyAfterItsProbation() {
        clock.stepWall(WEEK);
        assertThat(expiry.now()).isEqualTo(start);
        clock.advance(Duration.ofSeconds(3599));
        assertThat(expiry.now()).isEqualTo(start.plusSeconds(3599));
        clock.advance(Duration.ofSeconds(1));
        assertThat(expiry.now()).isEqualTo(start.plus(WEEK).plusSeconds(3600));
    }

    @Test
    void followsABackwardStepAndItsCorrectionAtOnce() {
        clock.stepWall(WEEK.negated());
        assertThat(expiry.now()).isEqualTo(start.minus(WEEK));
        clock.stepWall(WEEK);
        assertThat(expiry.now()).isEqualTo(start);
    }

    @Test
    void deadlinesBeforeTheStartWaitForTheProbation() {
        clock.advance(Duration.ofSeconds(2));
        assertThat(expiry.hasPassed(start.plusSeconds(1))).isTrue();
        assertThat(expiry.hasPassed(start.minusSeconds(1))).isFalse();
        clock.advance(ExpiryClock.PROBATION);
        assertThat(expiry.hasPassed(start.minusSeconds(1))).isTrue();
    }
}
