package dev.praetor.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryPacingTest {

    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final QueryPacing pacing = new QueryPacing(new Backoff(Duration.ofSeconds(1), LONG));
    private final Random random = new Random(Seed.VALUE);

    @ParameterizedTest
    @CsvSource({"0,5,5", "5,8,8", "5,5,5", "5,3,0", "5,0,0", "0,0,1", "1,0,1", "5,-1,-1"})
    void choosesTheNextIndex(long sent, long returned, long next) {
        assertThat(QueryPacing.nextIndex(sent, returned)).isEqualTo(next);
    }

    @Test
    void pausesOnlyIfAQueryReturnsEarlyWithTheSameIndex() {
        assertThat(pacing.responded(5, SHORT, SHORT)).isZero();
        assertThat(pacing.responded(5, SHORT, SHORT)).hasSeconds(1);
        assertThat(pacing.responded(5, SHORT, LONG)).isEqualTo(LONG.minus(SHORT));
        assertThat(pacing.responded(5, LONG, SHORT)).isZero();
    }

    @Test
    void delaysNeitherTheFirstBlockingQueryNorTheOneAfterALoneChange() {
        assertThat(pacing.responded(5, Duration.ZERO, SHORT)).isZero();
        assertThat(pacing.responded(6, LONG, SHORT)).isZero();
    }

    @Test
    void keepsBlockingQueriesApartUnderChurn() {
        pacing.responded(1, Duration.ZERO, SHORT);
        for (long index = 2; index < 1000; index++) {
            Duration elapsed = Duration.ofNanos(random.nextLong(2 * SHORT.toNanos()));
            Duration untilNextStart = elapsed.plus(pacing.responded(index, elapsed, SHORT));
            assertThat(untilNextStart).isEqualTo(elapsed.compareTo(SHORT) < 0 ? SHORT : elapsed);
        }
    }

    @Test
    void backsOffUntilTheNextResponse() {
        pacing.responded(5, SHORT, SHORT);
        assertThat(pacing.failedKeepingIndex(random)).hasSeconds(1);
        assertThat(pacing.index()).isEqualTo(5);
        assertThat(pacing.failed(random)).hasSeconds(2);
        assertThat(pacing.index()).isZero();
        pacing.responded(5, SHORT, SHORT);
        assertThat(pacing.failed(random)).hasSeconds(1);
    }
}
