package dev.praetor.base.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.metrics.MetricNames;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class TasksTest {

    private final ManualClock clock = new ManualClock(0);
    private final ManualTimers timers = new ManualTimers(clock);
    private final Metrics metrics =
            new Metrics(new MetricNames("consul", "", List.of(), true), Duration.ofHours(1), List.of(), clock, timers);

    private static void fail() {
        throw new IllegalStateException("expected by the test");
    }

    private String prometheus() {
        return new String(metrics.prometheus(), UTF_8);
    }

    @Test
    void countsEachFailureOnceInTheMetric() {
        assertThat(Tasks.run("counted", () -> {})).isTrue();
        assertThat(Tasks.run("counted", TasksTest::fail)).isFalse();
        Tasks.guarded("counted", Runnable::run).execute(() -> {
            throw new StackOverflowError();
        });

        assertThat(prometheus()).contains("consul_task_failed{task=\"counted\"} 2\n");
        assertThat(prometheus()).contains("consul_task_failed{task=\"counted\"} 2\n");
    }

    @Test
    void doesNotCountWorkRejectedDuringShutdown() {
        Tasks.failed("rejected", new RejectedExecutionException());

        assertThat(Tasks.failures()).doesNotContainKey("rejected");
    }

    @Test
    void failingCollectorStopsNeitherOtherCollectorsNorTheIntervals() {
        AtomicInteger collections = new AtomicInteger();
        metrics.collector(TasksTest::fail);
        metrics.collector(collections::incrementAndGet);
        metrics.listen(_ -> fail());

        timers.advance(Duration.ofSeconds(30));

        assertThat(collections).hasValue(3);
        assertThat(prometheus()).contains("consul_task_failed{task=\"metrics_listener\"} 3\n");
    }

    @Test
    void deepStackRunsDeepRecursionAndRethrowsFailures() {
        assertThat(DeepStack.call(() -> depth(200_000))).isEqualTo(200_000);
        assertThatThrownBy(() -> DeepStack.call(() -> Integer.parseInt("x"))).isInstanceOf(NumberFormatException.class);
    }

    private static int depth(int remaining) {
        return remaining == 0 ? 0 : 1 + depth(remaining - 1);
    }
}
