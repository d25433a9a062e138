package dev.praetor.agent.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PacerTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private RateLimit limit = new RateLimit(0.5, 2);
    private int sent;

    private final Pacer pacer = new Pacer(() -> limit, clock, timers);

    private Reply<?> call() {
        Reply<?> reply = pacer.run(() -> {
            sent++;
            return new PendingReply<>();
        });
        reply.whenDone(_ -> {});
        return reply;
    }

    @Test
    void sendsTheBurstAtOnceAndTheRestAtTheRate() {
        for (int i = 0; i < 4; i++) {
            call();
        }
        timers.advance(Duration.ofMillis(1900));
        assertThat(sent).isEqualTo(2);
        timers.advance(Duration.ofMillis(200));
        assertThat(sent).isEqualTo(3);
        timers.advance(Duration.ofSeconds(2));
        assertThat(sent).isEqualTo(4);
    }

    @Test
    void aWaitingCallSeesAReloadUnlessItWasCanceled() {
        limit = new RateLimit(1e-9, 1);
        call();
        call();
        call().cancel();
        limit = RateLimit.UNLIMITED;
        timers.advance(Duration.ofSeconds(5));
        assertThat(sent).isEqualTo(2);
    }
}
