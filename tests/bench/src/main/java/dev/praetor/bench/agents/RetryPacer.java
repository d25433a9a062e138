package dev.praetor.bench.agents;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Delays timers that may start a dial, to at most 500 per second. Real agents each have a CPU, but these share an event
 * loop. Thousands of dials would stall it until the connected agents time out too, and the benchmark would measure its own
 * collapse. Thread-safe.
 */
final class RetryPacer implements Timers {

    private static final int BATCH = 25;
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final Timers timers;
    private final Executor loop;
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

    private final LongAccumulator longestStall = new LongAccumulator(Math::max, 0);

    RetryPacer(Timers timers, Executor loop) {
        this.timers = timers;
        this.loop = loop;
    }

    /** Each batch runs on the loop and then schedules the next, so a busy loop gets fewer. */
    void start() {
        long dueAt = System.nanoTime() + INTERVAL.toNanos();
        timers.schedule(
                INTERVAL,
                () -> loop.execute(() -> {
                    longestStall.accumulate(System.nanoTime() - dueAt);
                    runBatch();
                }));
    }

    /** Returns the longest time that a batch has waited for the loop since the previous call. */
    Duration takeLongestStall() {
        return Duration.ofNanos(longestStall.getThenReset());
    }

    private void runBatch() {
        for (int count = 0; count < BATCH && !due.isEmpty(); count++) {
            due.remove().run();
        }
        start();
    }

    @Override
    public Timeout schedule(Duration delay, Runnable task) {
        AtomicBoolean cancelled = new AtomicBoolean();
        Timeout timeout = timers.schedule(
                delay,
                () -> due.add(() -> {
                    if (!cancelled.get()) {
                        task.run();
                    }
                }));
        return () -> {
            cancelled.set(true);
            timeout.cancel();
        };
    }
}
