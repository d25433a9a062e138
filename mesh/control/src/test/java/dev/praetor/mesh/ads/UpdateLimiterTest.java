package dev.praetor.mesh.ads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UpdateLimiterTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<Integer> updated = new ArrayList<>();
    private double rate;
    private final UpdateLimiter limiter = new UpdateLimiter(() -> rate, clock, timers);

    private Runnable request(int stream) {
        Runnable update = () -> updated.add(stream);
        if (limiter.acquire(update)) {
            update.run();
        }
        return update;
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -1, Double.POSITIVE_INFINITY})
    void hasNoLimitWithoutAPositiveRate(double unlimited) {
        rate = unlimited;
        IntStream.range(0, 1000).forEach(this::request);
        assertThat(updated).hasSize(1000);
        assertThat(timers.waiting()).isZero();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.5, 7, 250})
    void servesStreamsInOrderAtTheRate(double perSecond) {
        rate = perSecond;
        IntStream.range(0, 5000).forEach(this::request);
        timers.advance(Duration.ofMillis(10_001));
        assertThat(updated)
                .isEqualTo(
                        IntStream.rangeClosed(0, (int) (10 * perSecond)).boxed().toList());
    }

    @Test
    void idleTimeAllowsOnlyASmallBurst() {
        rate = 100;
        timers.advance(Duration.ofHours(1));
        IntStream.range(0, 100).forEach(this::request);
        assertThat(updated).hasSize(10);
    }

    @Test
    void aCanceledStreamUsesNoPermit() {
        rate = 1;
        request(0);
        limiter.cancel(request(1));
        request(2);
        timers.advance(Duration.ofSeconds(1));
        assertThat(updated).containsExactly(0, 2);
        assertThat(timers.waiting()).isZero();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 1000})
    void aNewRateAppliesToWaitingStreams(double raised) {
        rate = 0.0001;
        IntStream.range(0, 50).forEach(this::request);
        rate = raised;
        timers.advance(Duration.ofSeconds(1));
        assertThat(updated).hasSize(50);
    }
}
