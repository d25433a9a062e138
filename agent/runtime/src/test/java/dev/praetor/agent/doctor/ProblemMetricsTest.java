package dev.praetor.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.metrics.GaugeValue;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.verdict.Alarm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProblemMetricsTest {
    private static final List<GaugeValue> HEALTHY = ProblemMetrics.series(List.of(), true);
    private static final List<GaugeValue> FULL = ProblemMetrics.series(List.of(Alarm.of(Problem.DISK_FULL)), true);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final ProblemMetrics metrics = new ProblemMetrics(clock);
    private int checks;

    private List<GaugeValue> scrape(String token, Reply<List<GaugeValue>> result) throws Exception {
        return metrics.read(token, () -> {
                    checks++;
                    return result;
                })
                .await();
    }

    @Test
    void frequentScrapesShareACheckButTokensDoNot() throws Exception {
        for (int i = 0; i < 100; i++) {
            assertThat(scrape("a", Reply.of(FULL))).isEqualTo(FULL);
        }
        assertThat(checks).isEqualTo(1);
        assertThat(scrape("b", Reply.of(HEALTHY))).isEqualTo(HEALTHY);

        timers.advance(Duration.ofSeconds(5));
        assertThat(scrape("a", Reply.of(HEALTHY))).isEqualTo(HEALTHY);
    }

    @Test
    void aFailedOrHungCheckDoesNotReadAsHealthy() throws Exception {
        assertThat(scrape("a", Reply.failed(new IOException()))).isEqualTo(ProblemMetrics.UNCHECKED);
        timers.advance(Duration.ofSeconds(5));
        assertThat(scrape("a", Reply.of(HEALTHY))).isEqualTo(HEALTHY);

        timers.advance(Duration.ofSeconds(5));
        PendingReply<List<GaugeValue>> hung = new PendingReply<>();
        assertThat(scrape("a", hung)).as("the previous result").isEqualTo(HEALTHY);
        timers.advance(Duration.ofMinutes(5));
        assertThat(scrape("a", Reply.of(HEALTHY))).isEqualTo(ProblemMetrics.UNCHECKED);
        assertThat(checks).isEqualTo(3);

        hung.succeed(FULL);
        assertThat(scrape("a", Reply.of(HEALTHY))).isEqualTo(FULL);
    }
}
