package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.start.HeapWatch.Verdict;
import org.junit.jupiter.api.Test;

/** A 1,200-byte heap, sampled every 5 seconds. */
class HeapWatchTest {

    private final HeapWatch watch = new HeapWatch(0);
    private long now;
    private long collecting;

    private Verdict look(long data, long collected) {
        now += 5_000;
        collecting += collected;
        return watch.look(data, 1_200, collecting, now);
    }

    @Test
    void warnsOnceWhenLiveDataFillsThreeQuartersOfTheHeap() {
        assertThat(look(899, 10)).isEqualTo(Verdict.FINE);
        assertThat(look(900, 10)).isEqualTo(Verdict.WARN);
        assertThat(look(1_000, 10)).isEqualTo(Verdict.FINE);
        assertThat(look(850, 10)).isEqualTo(Verdict.FINE);
        assertThat(look(950, 10)).isEqualTo(Verdict.FINE);
        assertThat(look(799, 10)).isEqualTo(Verdict.FINE);
        assertThat(look(900, 10)).isEqualTo(Verdict.WARN);
    }

    @Test
    void exitsOnGcThrashing() {
        assertThat(look(1_100, 4_900)).isEqualTo(Verdict.WARN);
        for (int i = 2; i < HeapWatch.LOST_LOOKS; i++) {
            assertThat(look(1_100, 4_900)).isEqualTo(Verdict.FINE);
        }
        assertThat(look(1_100, 4_900)).isEqualTo(Verdict.END);
    }

    @Test
    void keepsRunningIfThereIsProgressBetweenCollections() {
        look(1_100, 4_900);
        for (int i = 0; i < 20; i++) {
            assertThat(look(1_100, i % 3 == 0 ? 4_000 : 4_900)).isEqualTo(Verdict.FINE);
        }
    }
}
