package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ElectionBackoffTest {

    private Duration timeout = Duration.ofMillis(300);
    private long term = 7;
    /** Overflows during each test, as {@link System#nanoTime} may. */
    private long now = Long.MAX_VALUE - 1;

    private final BackoffOptions options = new BackoffOptions(() -> term, () -> timeout, () -> now, () -> 0);

    /** Returns the jitter in milliseconds after some time and some new terms. */
    private int after(long millis, int terms) {
        now += Duration.ofMillis(millis).toNanos();
        term += terms;
        return options.getMaxElectionDelayMs();
    }

    private void failElections() {
        IntStream.range(0, 10).forEach(i -> after(300, 1));
    }

    @Test
    void doublesUpToALimitWhileElectionsFail() {
        assertThat(IntStream.range(0, 8).map(i -> after(300, 1)).toArray())
                .containsExactly(50, 50, 50, 300, 600, 1200, 1200, 1200);
    }

    @Test
    void recoversWhileATermLasts() {
        failElections();
        assertThat(after(5999, 0)).isEqualTo(1200);
        assertThat(after(1, 0)).isEqualTo(600);
        assertThat(after(6000, 0)).isEqualTo(300);
        assertThat(after(6000, 0)).isEqualTo(50);
    }

    @Test
    void forgetsElectionsWithoutBeingCalledAsOnALeader() {
        failElections();
        assertThat(after(30_000, 1)).isEqualTo(50);
        assertThat(after(300, 1)).isEqualTo(50);
    }

    @Test
    void ignoresFailedPreVotesAndOccasionalElections() {
        assertThat(IntStream.range(0, 100).map(i -> after(300, 0))).containsOnly(50);
        assertThat(IntStream.range(0, 100).map(i -> after(6000, 1))).containsOnly(50);
    }

    @Test
    void countsSkippedTermsOnce() {
        after(0, 0);
        assertThat(after(300, 40)).isEqualTo(50);
    }

    @Test
    void staysWithinBoundsForAnyHistoryAndReloadedTimeout() {
        Random random = new Random(Seed.VALUE);
        for (int i = 0; i < 10_000; i++) {
            timeout = Duration.ofMillis(1 + random.nextInt(3000));
            assertThat(after(random.nextInt(5000), random.nextInt(3)))
                    .isBetween(50, (int) Math.max(50, 4 * timeout.toMillis()));
        }
    }
}
