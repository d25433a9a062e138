package dev.praetor.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));
    private final Random random = new Random(Seed.VALUE);

    @Test
    void doublesUpToTheLimit() {
        assertThat(LongStream.rangeClosed(0, 6)
                        .map(failures -> backoff.exact(failures).toSeconds()))
                .containsExactly(1L, 1L, 2L, 4L, 8L, 10L, 10L);
    }

    @Test
    void neverOverflows() {
        assertThat(LongStream.range(5, 200).mapToObj(backoff::exact)).containsOnly(backoff.max());
        assertThat(backoff.exact(Long.MAX_VALUE)).isEqualTo(backoff.max());
        assertThat(backoff.exact(Long.MIN_VALUE)).isEqualTo(backoff.first());
    }

    @Test
    void jitterCoversItsRangeEvenAtTheLimit() {
        assertThat(Stream.generate(() -> backoff.jittered(9, random).toSeconds())
                        .limit(1000))
                .containsOnly(10L, 11L, 12L, 13L, 14L);
        assertThat(Stream.generate(() -> backoff.jitteredBelow(9, random).toSeconds())
                        .limit(1000))
                .containsOnly(5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void limitsTheFirstDelay() {
        assertThat(new Backoff(Duration.ofSeconds(1), Duration.ofNanos(1)).jittered(1, random))
                .hasNanos(1);
    }
}
