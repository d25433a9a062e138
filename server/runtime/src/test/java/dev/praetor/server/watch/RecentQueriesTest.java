package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentQueriesTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(longs = {0, -SECOND / 2, Integer.MAX_VALUE * 1_000_000L})
    void remembersAReadForAboutASecond(long start) {
        RecentQueries recent = new RecentQueries();

        assertThat(recent.seenBefore(0, start)).isFalse();
        assertThat(recent.seenBefore(7, start)).isFalse();
        assertThat(recent.seenBefore(7, start + SECOND)).isTrue();
        assertThat(recent.seenBefore(7, start + 3 * SECOND)).isFalse();
        assertThat(recent.seenBefore(7, start + 4 * SECOND)).isTrue();
    }
}
