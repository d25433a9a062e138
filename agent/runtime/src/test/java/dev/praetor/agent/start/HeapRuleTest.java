package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapRuleTest {

    private static final long MEGABYTE = 1 << 20;
    private static final long ALLOWANCE = 16 * MEGABYTE;

    @Test
    void leavesASmallHeapAlone() {
        assertThat(new HeapRule(ALLOWANCE).isDue(ALLOWANCE)).isFalse();
    }

    @Test
    void isDueOnceGarbageExceedsHalfOfLiveData() {
        HeapRule rule = new HeapRule(ALLOWANCE);
        rule.collected(100 * MEGABYTE);

        assertThat(rule.isDue(150 * MEGABYTE + ALLOWANCE)).isFalse();
        assertThat(rule.isDue(151 * MEGABYTE + ALLOWANCE)).isTrue();
    }

    @Test
    void isNotDueAgainRightAfterACollectionThatFreedNothing() {
        HeapRule rule = new HeapRule(ALLOWANCE);
        rule.collected(1000 * MEGABYTE);

        assertThat(rule.isDue(1000 * MEGABYTE)).isFalse();
    }

    @Test
    void collectsAGrownHeapPeriodicallyWhileUsageIsLevel() {
        HeapRule rule = new HeapRule(ALLOWANCE);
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
        HeapRule rule = new HeapRule(ALLOWANCE);
        rule.collected(1000 * MEGABYTE);

        assertThat(rule.isDue(400 * MEGABYTE)).isFalse();
        assertThat(rule.isDue(700 * MEGABYTE)).isTrue();
    }
}
