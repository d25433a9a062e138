package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapRuleTest {

    private static final long MEGABYTE = 1 << 20;

    @Test
    void leavesASmallHeapAlone() {
        assertThat(new HeapRule().isDue(HeapRule.ALLOWANCE)).isFalse();
    }

    @Test
    void isDueOnceGarbageExceedsHalfOfLiveData() {
        HeapRule rule = new HeapRule();
        rule.collected(100 * MEGABYTE);

        assertThat(rule.isDue(150 * MEGABYTE + HeapRule.ALLOWANCE)).isFalse();
        assertThat(rule.isDue(151 * MEGABYTE + HeapRule.ALLOWANCE)).isTrue();
    }

    @Test
    void isNotDueAgainRightAfterACollectionThatFreedNothing() {
        HeapRule rule = new HeapRule();
        rule.collected(1000 * MEGABYTE);

        assertThat(rule.isDue(1000 * MEGABYTE)).isFalse();
    }

    @Test
    void isDueEarlyWithLessGarbage() {
        HeapRule rule = new HeapRule();
        rule.collected(20 * MEGABYTE);

        assertThat(rule.isDueEarly(30 * MEGABYTE + HeapRule.EARLY_ALLOWANCE, -5))
                .isFalse();
        assertThat(rule.isDueEarly(31 * MEGABYTE + HeapRule.EARLY_ALLOWANCE, -5))
                .isTrue();
    }

    @Test
    void spacesOnlyEarlyCollectionsByTheLastPause() {
        HeapRule rule = new HeapRule();
        rule.paused(1000, 1050);

        assertThat(rule.isDueEarly(HeapRule.ALLOWANCE, 101_049)).isFalse();
        assertThat(rule.isDueEarly(HeapRule.ALLOWANCE, 101_050)).isTrue();
        assertThat(rule.isDue(HeapRule.ALLOWANCE + 1)).isTrue();
    }

    @Test
    void countsMemoryThatIsFreedAfterMarking() {
        HeapRule rule = new HeapRule();
        rule.collected(1000 * MEGABYTE);

        assertThat(rule.isDue(400 * MEGABYTE)).isFalse();
        assertThat(rule.isDue(700 * MEGABYTE)).isTrue();
    }
}
