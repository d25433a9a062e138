package dev.praetor.gossip.swim;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task periodically, after a random initial stagger. Missed ticks are skipped (wire-gossip.md 6.1). Confined to
 * the pool's thread.
 */
final class Ticker {

    private final PoolContext context;
    private final Supplier<Duration> interval;
    private final Runnable task;
    private Timers.@Nullable Timeout next;
    private boolean stopped;

    Ticker(PoolContext context, Supplier<Duration> interval, Runnable task) {
        this.context = context;
        this.interval = interval;
        this.task = task;
    }

    void start() {
        long nanos = Math.max(1, interval.get().toNanos());
        schedule(Duration.ofNanos(context.random.nextLong(nanos)).plus(interval.get()));
    }

    private void schedule(Duration delay) {
        next = context.thread.schedule(delay, this::tick);
    }

    private void tick() {
        if (stopped) {
            return;
        }
        long started = context.thread.nanoTime();
        try {
            task.run();
        } finally {
            Duration took = Duration.ofNanos(context.thread.nanoTime() - started);
            Duration rest = interval.get().minus(took);
            if (!stopped) {
                schedule(rest.isNegative() ? Duration.ZERO : rest);
            }
        }
    }

    void stop() {
        stopped = true;
        if (next != null) {
            next.cancel();
        }
    }
}
