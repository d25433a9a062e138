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

    /** The minimum interval of a task that has nothing to do until another node is known. */
    private static final Duration SOLITARY_INTERVAL = Duration.ofSeconds(5);

    private final PoolContext context;
    private final Supplier<Duration> interval;
    private final Runnable task;
    private Timers.@Nullable Timeout next;
    private boolean needsPeers;
    private boolean slowed;
    private boolean stopped;

    Ticker(PoolContext context, Supplier<Duration> interval, Runnable task) {
        this.context = context;
        this.interval = interval;
        this.task = task;
    }

    /** Creates a ticker that slows down while the local node is alone, so that an idle agent rarely wakes up. */
    static Ticker forPeers(PoolContext context, Supplier<Duration> interval, Runnable task) {
        Ticker ticker = new Ticker(context, interval, task);
        ticker.needsPeers = true;
        context.nodes.onAdded(ticker::resume);
        return ticker;
    }

    private void resume() {
        if (slowed && !stopped && next != null) {
            slowed = false;
            next.cancel();
            schedule(stagger());
        }
    }

    private Duration stagger() {
        return Duration.ofNanos(
                context.random.nextLong(Math.max(1, interval.get().toNanos())));
    }

    /** Does nothing unless the interval is positive, as in memberlist. */
    void start() {
        if (interval.get().isPositive()) {
            schedule(stagger().plus(interval.get()));
        }
    }

    private void schedule(Duration delay) {
        next = context.thread.schedule(delay, this::tick);
    }

    private void tick() {
        if (stopped) {
            return;
        }
        slowed = false;
        long started = context.thread.nanoTime();
        try {
            task.run();
        } finally {
            Duration took = Duration.ofNanos(context.thread.nanoTime() - started);
            Duration rest = interval.get().minus(took);
            slowed = needsPeers && context.nodes.size() <= 1 && rest.compareTo(SOLITARY_INTERVAL) < 0;
            if (!stopped) {
                schedule(slowed ? SOLITARY_INTERVAL : rest.isNegative() ? Duration.ZERO : rest);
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
