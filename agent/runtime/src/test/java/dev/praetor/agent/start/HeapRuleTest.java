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
    void anIdleClientAgentToleratesLessGarbage() {
        HeapRule rule = new HeapRule();
        rule.collected(20 * MEGABYTE);

        assertThat(rule.isDueOnClient(30 * MEGABYTE + HeapRule.IDLE_ALLOWANCE, 1000 * MEGABYTE, 0.01))
                .isFalse();
        assertThat(rule.isDueOnClient(31 * MEGABYTE + HeapRule.IDLE_ALLOWANCE, 1000 * MEGABYTE, 0.01))
                .isTrue();
    }

    @Test
    void aBusyClientAgentDoesNotGrowWithTheMachine() {
        HeapRule rule = new HeapRule();
        rule.collected(20 * MEGABYTE);

        assertThat(rule.isDueOnClient(158 * MEGABYTE, 16_000 * MEGABYTE, 0.1)).isFalse();
        assertThat(rule.isDueOnClient(159 * MEGABYTE, 16_000 * MEGABYTE, 0.1)).isTrue();
    }

    @Test
    void aBusyClientAgentCollectsSoonerWhenItIsShortOfMemory() {
        HeapRule rule = new HeapRule();
        rule.collected(20 * MEGABYTE);

        assertThat(rule.isDueOnClient(100 * MEGABYTE, 200 * MEGABYTE, 0.1)).isFalse();
        assertThat(rule.isDueOnClient(101 * MEGABYTE, 200 * MEGABYTE, 0.1)).isTrue();
        rule.collected(101 * MEGABYTE);
        assertThat(rule.isDueOnClient(110 * MEGABYTE, 200 * MEGABYTE, 0.1)).isFalse();
    }

    @Test
    void countsMemoryThatIsFreedAfterMarking() {
        HeapRule rule = new HeapRule();
        rule.collected(1000 * MEGABYTE);

        assertThat(rule.isDue(400 * MEGABYTE)).isFalse();
        assertThat(rule.isDue(700 * MEGABYTE)).isTrue();
    }
}
