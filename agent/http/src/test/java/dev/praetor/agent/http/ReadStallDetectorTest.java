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
    private int timeouts;
    private final ReadStallDetector detector =
            new ReadStallDetector(channel.eventLoop(), () -> unfinished, () -> timeouts++);

    @BeforeEach
    void begin() {
        detector.received(1);
        detector.afterRead();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void advanceOneTimeout() {
        channel.advanceTimeBy(ReadStallDetector.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void waitsForAClientThatSendsSlowly() {
        for (int halfMinute = 0; halfMinute < 20; halfMinute++) {
            detector.received(1);
            advanceOneTimeout();
        }
        assertThat(timeouts).isZero();
    }

    @Test
    void timesOutWhenNoDataArrives() {
        advanceOneTimeout();
        assertThat(timeouts).isEqualTo(1);
    }

    @Test
    void stopsOnceTheRequestIsComplete() {
        unfinished = false;
        advanceOneTimeout();
        advanceOneTimeout();
        assertThat(timeouts).isZero();
    }
}
