package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.http.ConnectionDeadlines.Phase;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionDeadlinesTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ConnectionDeadlines deadlines = new ConnectionDeadlines(
            channel,
            new HttpTimeouts(
                    Duration.ofSeconds(10), Duration.ofSeconds(20), Duration.ofSeconds(30), Duration.ofSeconds(40)));

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    private boolean isOpenAfter(long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return channel.isOpen();
    }

    @ParameterizedTest
    @CsvSource({"HEADERS, 10", "BODY, 20", "RESPONSE, 30", "IDLE, 40"})
    void eachPhaseHasItsOwnLimitWhichActivityDoesNotExtend(Phase phase, long seconds) {
        deadlines.headersReceived();
        deadlines.enter(Phase.RESPONSE);
        deadlines.enter(phase);
        assertThat(isOpenAfter(seconds - 1)).isTrue();
        deadlines.enter(phase);
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void everyRequestStartsWithFullLimits() {
        for (int i = 0; i < 3; i++) {
            deadlines.headersReceived();
            deadlines.enter(Phase.RESPONSE);
            assertThat(isOpenAfter(29)).isTrue();
        }
    }
}
