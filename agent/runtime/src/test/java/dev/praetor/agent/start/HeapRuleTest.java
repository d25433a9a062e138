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
    void collectsAGrownHeapPeriodicallyWhileUsageIsLevel() {
        HeapRule rule = new HeapRule();
        for (int round = 0; round < 2; round++) {
            rule.collected(300 * MEGABYTE);
            for (int sample = 0; sample < HeapRule.PERIOD; sample++) {
                assertThat(rule.mayShrink(400 * MEGABYTE)).isFalse();
                assertThat(rule.isDue(300 * MEGABYTE)).isFalse();
            }
            assertThat(rule.mayShrink(33 * MEGABYTE)).isTrue();
            assertThat(rule.mayShrink(32 * MEGABYTE)).isFalse();
        }
    }

    @Test
    void countsMemoryThatIsFreedAfterMarking() {
        HeapRule rule = new HeapRule();
        rule.collected(1000 * MEGABYTE);

        assertThat(rule.isDue(400 * MEGABYTE)).isFalse();
        assertThat(rule.isDue(700 * MEGABYTE)).isTrue();
    }
}
