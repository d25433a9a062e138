package dev.praetor.base.task;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks one at a time and in order on another executor, and drops them once that has shut down. Failures are
 * reported to {@link Tasks} under the executor's name. Thread-safe.
 */
public final class SerialExecutor implements Executor {

    private final String name;
    private final Executor threads;
    private final boolean fair;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    private SerialExecutor(String name, Executor threads, boolean fair) {
        this.name = name;
        this.threads = threads;
        this.fair = fair;
    }

    /** Keeps its thread until the queue is empty. With {@code Runnable::run}, that is the thread that found it idle. */
    public static Executor draining(String name, Executor threads) {
        return new SerialExecutor(name, threads, false);
    }

    /** Returns its thread to the pool after each task. */
    public static Executor fair(String name, Executor pool) {
        return new SerialExecutor(name, pool, true);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() == 0) {
            submit();
        }
    }

    private void submit() {
        try {
            threads.execute(this::run);
        } catch (RejectedExecutionException shutDown) {
            tasks.clear();
        }
    }

    private void run() {
        boolean hasMore;
        do {
            Tasks.run(name, tasks.remove());
            hasMore = unfinished.decrementAndGet() > 0;
        } while (hasMore && !fair);
        if (hasMore) {
            submit();
        }
    }
}
