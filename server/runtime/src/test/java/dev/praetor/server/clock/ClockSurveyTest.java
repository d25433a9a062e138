package dev.praetor.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockSurveyTest {

    private final ManualClock clock = new ManualClock();
    private final Instant now = Instant.ofEpochMilli(clock.wallMillis());
    private final Instant earlier = now.minusSeconds(3600);
    private final ExpiryClock expiry = new ExpiryClock(clock);
    private final PendingReply<Long> first = new PendingReply<>();
    private final PendingReply<Long> second = new PendingReply<>();
    private final ClockSurvey survey =
            new ClockSurvey(() -> List.of(first, second), clock, expiry, new ManualTimers(clock), Runnable::run);

    @Test
    void expiryWaitsOnlyUntilAMajorityAgrees() {
        survey.start(1);
        assertThat(expiry.now()).isEqualTo(Instant.EPOCH);
        first.succeed(now.toEpochMilli());
        assertThat(expiry.now()).isEqualTo(now);
    }

    @Test
    void oneSlowClockIsOutvoted() {
        survey.start(1);
        first.succeed(earlier.toEpochMilli());
        second.succeed(now.toEpochMilli());
        assertThat(expiry.now()).isEqualTo(now);
    }

    @Test
    void theEarlierTimeWinsATie() {
        survey.start(1);
        first.succeed(earlier.toEpochMilli());
        second.fail(new IllegalStateException("unreachable"));
        assertThat(expiry.now()).isEqualTo(earlier);
    }

    @Test
    void aSkewDoesNotMakeExpiryWaitForASilentServer() {
        survey.start(1);
        first.succeed(now.minusSeconds(2).toEpochMilli());
        assertThat(expiry.now()).isEqualTo(now.minusSeconds(2));
    }
}
