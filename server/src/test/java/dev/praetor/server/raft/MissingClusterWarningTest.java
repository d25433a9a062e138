package dev.praetor.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MissingClusterWarningTest {

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final List<String> log = new ArrayList<>();
    private final AtomicInteger found = new AtomicInteger(1);
    private final AtomicBoolean over = new AtomicBoolean();

    private void begin(int expect) {
        new MissingClusterWarning(expect, found::get, over::get, timers, log::add).start();
    }

    @Test
    void suggestsBootstrapFlagToFirstServer() {
        begin(0);
        assertThat(log).isEmpty();
        timers.advance(Duration.ofSeconds(5));
        assertThat(log).containsExactly("waiting to be added by a leader; a first server needs -bootstrap");
        timers.advance(Duration.ofHours(1));
        assertThat(log).hasSizeBetween(5, 15);
    }

    @Test
    void reportsHowManyServersWereFound() {
        begin(3);
        timers.advance(Duration.ofSeconds(5));
        found.set(2);
        timers.advance(Duration.ofSeconds(10));
        assertThat(log).containsExactly("found 1 of 3 expected servers", "found 2 of 3 expected servers");
    }

    @Test
    void logsNothingOnceInCluster() {
        begin(3);
        over.set(true);
        timers.advance(Duration.ofHours(1));
        assertThat(log).isEmpty();
    }
}
