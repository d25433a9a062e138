package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StallMonitorTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final StallMonitor monitor =
            new StallMonitor(timers, clock::nanoTime, () -> Duration.ofMillis(300), _ -> {});

    /** Advances the clock without running timers, and checks a timeout before they catch up. */
    private int allowanceAfterStall() {
        clock.advance(Duration.ofMillis(500));
        return monitor.allowanceMillis();
    }

    @Test
    void reportsAnExtensionAsSoonAsItIsUsedAndUntilTheStallsAreOld() {
        monitor.start();
        timers.advance(Duration.ofSeconds(10));
        assertThat(monitor.isExtending()).isFalse();
        assertThat(allowanceAfterStall()).isEqualTo(2_300);
        assertThat(monitor.isExtending()).isTrue();

        timers.advance(Duration.ofSeconds(7));
        assertThat(monitor.isExtending()).isFalse();
    }

    @Test
    void grantsNothingBeforeTheStartAndLeavesNoTimerAfterTheStop() {
        allowanceAfterStall();
        allowanceAfterStall();
        assertThat(allowanceAfterStall()).isZero();
        monitor.start();
        monitor.stop();
        timers.advance(Duration.ofSeconds(1));
        assertThat(timers.waiting()).isZero();
    }
}
