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
    private final AtomicBoolean done = new AtomicBoolean();

    private void start(int expect) {
        new MissingClusterWarning(expect, found::get, done::get, timers, log::add).start();
    }

    @Test
    void suggestsBootstrapFlagToFirstServer() {
        start(0);
        assertThat(log).isEmpty();
        timers.advance(Duration.ofSeconds(5));
        assertThat(log).containsExactly("waiting to be added by a leader; a first server needs -bootstrap");
        timers.advance(Duration.ofHours(1));
        assertThat(log).hasSizeBetween(5, 15);
    }

    @Test
    void reportsHowManyServersWereFound() {
        start(3);
        timers.advance(Duration.ofSeconds(5));
        found.set(2);
        timers.advance(Duration.ofSeconds(10));
        assertThat(log).containsExactly("found 1 of 3 expected servers", "found 2 of 3 expected servers");
    }

    @Test
    void logsNothingOnceInCluster() {
        start(3);
        done.set(true);
        timers.advance(Duration.ofHours(1));
        assertThat(log).isEmpty();
    }
}
