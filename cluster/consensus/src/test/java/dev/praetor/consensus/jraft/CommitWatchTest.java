package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommitWatchTest {
    private final CommitWatch watch = new CommitWatch();
    private long now;

    private boolean isStuckAfter(int ticks, long secondsEach, long firstUncommitted) {
        for (int i = 0; i < ticks; i++) {
            now += Duration.ofSeconds(secondsEach).toNanos();
            watch.tick(now, firstUncommitted);
        }
        return watch.isStuck();
    }

    @Test
    void isStuckOnceTheSameEntryHasWaitedForFiveSeconds() {
        assertThat(isStuckAfter(5, 1, 7)).isFalse();
        assertThat(isStuckAfter(1, 1, 7)).isTrue();
        assertThat(isStuckAfter(1, 1, 8)).isFalse();
    }

    @Test
    void idleTimeAndPausesDoNotCount() {
        assertThat(isStuckAfter(100, 1, 0)).isFalse();
        assertThat(isStuckAfter(2, 60, 7)).isFalse();
    }
}
