package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.start.HeapWatch.Verdict;
import org.junit.jupiter.api.Test;

/** A 1,200-byte heap, sampled every 5 seconds. */
class HeapWatchTest {

    private final HeapWatch watch = new HeapWatch(0);
    private long now;
    private long gcMillis;

    private Verdict check(long liveBytes, long gcDelta) {
        now += 5_000;
        gcMillis += gcDelta;
        return watch.check(liveBytes, 1_200, gcMillis, now);
    }

    @Test
    void warnsOnceWhenLiveDataFillsThreeQuartersOfTheHeap() {
        assertThat(check(899, 10)).isEqualTo(Verdict.FINE);
        assertThat(check(900, 10)).isEqualTo(Verdict.WARN);
        assertThat(check(1_000, 10)).isEqualTo(Verdict.FINE);
        assertThat(check(850, 10)).isEqualTo(Verdict.FINE);
        assertThat(check(950, 10)).isEqualTo(Verdict.FINE);
        assertThat(check(799, 10)).isEqualTo(Verdict.FINE);
        assertThat(check(900, 10)).isEqualTo(Verdict.WARN);
    }

    @Test
    void exitsOnGcThrashing() {
        assertThat(check(1_100, 4_900)).isEqualTo(Verdict.WARN);
        for (int i = 2; i < HeapWatch.EXHAUSTED_CHECKS; i++) {
            assertThat(check(1_100, 4_900)).isEqualTo(Verdict.FINE);
        }
        assertThat(check(1_100, 4_900)).isEqualTo(Verdict.END);
    }

    @Test
    void keepsRunningIfThereIsProgressBetweenCollections() {
        check(1_100, 4_900);
        for (int i = 0; i < 20; i++) {
            assertThat(check(1_100, i % 3 == 0 ? 4_000 : 4_900)).isEqualTo(Verdict.FINE);
        }
    }
}
