package dev.praetor.rpc.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Covers semantics.md 1.2 and 1.7. */
class CallTimesTest {

    private final CallTimes times = new CallTimes(
            () -> Duration.ofSeconds(60),
            Duration.ofSeconds(7),
            new QueryTimes(Duration.ofMinutes(16), Duration.ofMinutes(32)));

    private static QueryOptions options(long index, Duration wait) {
        return new QueryOptionsBuilder().minQueryIndex(index).maxQueryTime(wait).build();
    }

    @Test
    void zeroTimeoutMeansNoLimit() {
        assertThat(new CallTimes(() -> Duration.ZERO, Duration.ZERO, QueryTimes.DEFAULT).of(null))
                .isEqualTo(Duration.ofDays(3650));
    }

    @Test
    void blockingQueryTimeoutAddsJitterAndHold() {
        assertThat(times.of(options(5, Duration.ZERO)))
                .isEqualTo(Duration.ofMinutes(17).plusSeconds(7));
        assertThat(times.of(options(5, Duration.ofMinutes(32))))
                .isEqualTo(Duration.ofMinutes(34).plusSeconds(7));
    }

    @Test
    void doesNotCapWaitAtLocalMaximum() {
        assertThat(times.of(options(5, Duration.ofMinutes(48)))).isGreaterThan(Duration.ofMinutes(51));
        assertThat(times.of(options(5, Duration.ofNanos(Long.MAX_VALUE))).toNanos())
                .isPositive();
    }

    @Test
    void otherRequestsUseClientTimeout() {
        assertThat(times.of(null)).isEqualTo(Duration.ofSeconds(60));
        assertThat(times.of(options(0, Duration.ofHours(1)))).isEqualTo(Duration.ofSeconds(60));
    }
}
