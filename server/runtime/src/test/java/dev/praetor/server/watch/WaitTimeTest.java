package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers semantics.md 1.7. */
class WaitTimeTest {

    @ParameterizedTest
    @CsvSource({"PT0S, PT5M", "PT-3S, PT5M", "PT0.02S, PT0.02S", "PT10S, PT10S", "PT10M, PT10M", "PT700S, PT10M"})
    void boundsRequestedWaitAndAddsJitter(Duration requested, Duration min) {
        Random random = new Random(7);
        Duration maxWait = Duration.ZERO;
        for (int count = 0; count < 1000; count++) {
            Duration wait = WaitTime.of(requested, QueryTimes.DEFAULT, random);
            assertThat(wait).isBetween(min, min.plus(min.dividedBy(16)));
            maxWait = maxWait.compareTo(wait) > 0 ? maxWait : wait;
        }
        assertThat(maxWait).isGreaterThan(min.plus(min.dividedBy(20)));
    }
}
