package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.EarlyProbeLimit;
import dev.praetor.check.Handover;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Covers semantics.md 5.1. */
class PeriodicCheckTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final LocalState state = new LocalState();
    private final List<Long> probeTimes = new ArrayList<>();
    private final Queue<CheckResult> results = new ArrayDeque<>();
    private Error error;
    private final LocalCheck check =
            CheckTypes.local("\"TCP\":\"a:1\",\"Interval\":\"10s\",\"FailuresBeforeCritical\":2");
    private final PeriodicCheck running = running(null);

    /** Returns the check, whose first regular probe comes after three seconds. */
    private PeriodicCheck running(@Nullable EarlyProbeLimit earlyProbes) {
        RandomGenerator threeSeconds = new RandomGenerator() {
            @Override
            public long nextLong() {
                return Duration.ofSeconds(3).toNanos();
            }

            @Override
            public long nextLong(long bound) {
                return nextLong();
            }
        };
        PortWatcher ports =
                new PortWatcher(() -> new SockDiag(SockDiag.Protocol.TCP), _ -> false, timers, Runnable::run);
        return new PeriodicCheck(
                check,
                CheckSchedule.onAgent(
                        check.type().probe(),
                        "critical",
                        null,
                        Handover.NONE,
                        earlyProbes,
                        threeSeconds,
                        clock.nanoTime()),
                this::check,
                () -> CheckResult.critical("early"),
                ports.newWatch(),
                update -> new CheckResultWriter(state, clock, false).report(check, update),
                new OverdueReporter(null, null, () -> "", timers, Runnable::run),
                timers,
                clock,
                Runnable::run);
    }

    PeriodicCheckTest() {
        state.update(snapshot -> snapshot.with(check));
    }

    private CheckResult check() {
        probeTimes.add(Duration.ofNanos(clock.nanoTime()).toSeconds());
        if (error != null) {
            throw error;
        }
        if (results.isEmpty()) {
            throw new IllegalStateException("out of results");
        }
        return results.remove();
    }

    private String statusAndOutput() {
        LocalCheck current = state.snapshot().checks().get("x");
        return current.check().status() + " " + current.check().output();
    }

    @Test
    void probesOncePerInterval() {
        results.add(CheckResult.passing("one"));
        results.add(CheckResult.critical("two"));
        results.add(CheckResult.critical("three"));
        running.start();
        timers.advance(Duration.ofSeconds(13));
        assertThat(probeTimes).containsExactly(3L, 13L);
        assertThat(statusAndOutput()).isEqualTo("passing one");
        timers.advance(Duration.ofSeconds(10));
        assertThat(statusAndOutput()).isEqualTo("critical three");
    }

    @Test
    void aToleratedFailureIsNoSuccess() {
        results.add(CheckResult.passing("one"));
        results.add(CheckResult.critical("two"));
        running.start();
        timers.advance(Duration.ofSeconds(5));
        assertThat(running.passedWithin(Duration.ofSeconds(2))).isTrue();
        assertThat(running.passedWithin(Duration.ofSeconds(1))).isFalse();

        timers.advance(Duration.ofSeconds(10));
        assertThat(statusAndOutput()).isEqualTo("passing one");
        assertThat(running.passedWithin(Duration.ofHours(1))).isFalse();
    }

    @Test
    void proberExceptionIsCriticalAndProbingContinues() {
        running.start();
        timers.advance(Duration.ofSeconds(3));
        assertThat(statusAndOutput()).isEqualTo("critical out of results");
        results.add(CheckResult.passing("fine"));
        timers.advance(Duration.ofSeconds(10));
        assertThat(statusAndOutput()).isEqualTo("passing fine");
    }

    @Test
    void reportsAJvmErrorAsAResult() {
        error = new StackOverflowError();
        running.start();
        timers.advance(Duration.ofSeconds(3));
        assertThat(statusAndOutput()).isEqualTo("critical java.lang.StackOverflowError");
        error = null;
        results.add(CheckResult.passing("fine"));
        timers.advance(Duration.ofSeconds(10));
        assertThat(statusAndOutput()).isEqualTo("passing fine");
    }

    @Test
    void doesNotProbeAfterStop() {
        running.start();
        running.stop();
        timers.advance(Duration.ofMinutes(1));
        assertThat(probeTimes).isEmpty();
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void earlyFailuresDoNotStartTheDeregistrationTimeout() {
        results.add(CheckResult.critical("regular"));
        running(new EarlyProbeLimit(new Random(1), clock.nanoTime())).start();

        timers.advance(Duration.ofMillis(2999));
        assertThat(statusAndOutput()).doesNotContain("early");
        assertThat(state.snapshot().checks().get("x").criticalSinceNanos()).isNull();

        timers.advance(Duration.ofMillis(1));
        assertThat(statusAndOutput()).isEqualTo("critical regular");
        assertThat(state.snapshot().checks().get("x").criticalSinceNanos()).isEqualTo(clock.nanoTime());
    }

    @Test
    void recordsWhenTheCheckBecameCritical() {
        results.add(CheckResult.critical("a"));
        results.add(CheckResult.critical("b"));
        results.add(CheckResult.passing("c"));
        running.start();
        assertThat(state.snapshot().checks().get("x").criticalSinceNanos()).isNull();
        timers.advance(Duration.ofSeconds(3));
        Long since = state.snapshot().checks().get("x").criticalSinceNanos();
        assertThat(since).isEqualTo(Duration.ofSeconds(3).toNanos());
        timers.advance(Duration.ofSeconds(10));
        assertThat(state.snapshot().checks().get("x").criticalSinceNanos()).isEqualTo(since);
        timers.advance(Duration.ofSeconds(10));
        assertThat(state.snapshot().checks().get("x").criticalSinceNanos()).isNull();
    }
}
