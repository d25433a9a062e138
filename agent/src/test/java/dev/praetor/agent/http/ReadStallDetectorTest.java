package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses virtual time. */
final class ReadStallDetectorTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private boolean unfinished = true;
    private int givenUp;
    private final ReadStallDetector watch =
            new ReadStallDetector(channel.eventLoop(), () -> unfinished, () -> givenUp++);

    @BeforeEach
    void begin() {
        watch.received(1);
        watch.afterRead();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void waitHalfAMinute() {
        channel.advanceTimeBy(ReadStallDetector.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void waitsForAClientThatSendsSlowly() {
        for (int halfMinute = 0; halfMinute < 20; halfMinute++) {
            watch.received(1);
            waitHalfAMinute();
        }
        assertThat(givenUp).isZero();
    }

    @Test
    void timesOutWhenNoDataArrives() {
        waitHalfAMinute();
        assertThat(givenUp).isEqualTo(1);
    }

    @Test
    void stopsOnceTheRequestIsComplete() {
        unfinished = false;
        waitHalfAMinute();
        waitHalfAMinute();
        assertThat(givenUp).isZero();
    }
}
