package dev.praetor.gossip.swim;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link PoolThread} backed by a dedicated thread. Tasks submitted after {@link #close} are dropped. A task that
 * throws is logged and does not affect other tasks.
 */
public final class SingleThread implements PoolThread, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.gossip");

    private final ScheduledThreadPoolExecutor executor;

    /** Starts a daemon thread. */
    public SingleThread(String name) {
        executor = new ScheduledThreadPoolExecutor(
                1, task -> Thread.ofPlatform().daemon().name(name).unstarted(task));
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public void execute(Runnable task) {
        try {
            executor.execute(guarded(task));
        } catch (RejectedExecutionException stopped) {
            LOG.trace("dropped a task because the pool is closed", stopped);
        }
    }

    @Override
    public Timeout schedule(Duration delay, Runnable task) {
        try {
            ScheduledFuture<?> waiting =
                    executor.schedule(guarded(task), Math.max(0, delay.toNanos()), TimeUnit.NANOSECONDS);
            return () -> waiting.cancel(false);
        } catch (RejectedExecutionException stopped) {
            LOG.trace("dropped a timer because the pool is closed", stopped);
            return () -> {};
        }
    }

    /**
     * Waits until the tasks submitted so far have run, or returns at once if the thread is closed. There is no deadline,
     * because a starved process can take any time. Must not be called from a task.
     */
    public void awaitSubmitted() {
        try {
            CompletableFuture.runAsync(() -> {}, executor).join();
        } catch (RejectedExecutionException stopped) {
            LOG.trace("no tasks to wait for because the pool is closed", stopped);
        }
    }

    private static Runnable guarded(Runnable task) {
        return () -> Tasks.run("gossip", task);
    }

    @Override
    public long wallMillis() {
        return Clock.SYSTEM.wallMillis();
    }

    @Override
    public long nanoTime() {
        return Clock.SYSTEM.nanoTime();
    }

    /**
     * Runs the tasks already submitted, cancels the timers and stops, waiting at most five seconds. Idempotent. Must
     * not be called from a task.
     */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("timed out waiting for the gossip pool's thread to stop");
            }
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
        }
    }
}
