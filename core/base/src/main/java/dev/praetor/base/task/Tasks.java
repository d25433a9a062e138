package dev.praetor.base.task;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Isolates background tasks: a failure is logged and counted, and the caller continues. A loop wraps its work in
 * {@link #run} and then schedules its next round; a dispatcher wraps each listener. The counts appear as the metric
 * {@code task.failed}.
 *
 * <p>Task names become metric labels, so they are constants in snake case and never contain user input. Like the log,
 * the counts belong to the process, so that any component can report without being wired to an agent. Thread-safe.
 */
public final class Tasks {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Map<String, Long> FAILURES = new ConcurrentHashMap<>();

    private Tasks() {}

    /** Runs a task on this thread and returns whether it completed. Never throws. */
    public static boolean run(String name, Runnable task) {
        try {
            task.run();
            return true;
        } catch (RuntimeException | Error failure) {
            failed(name, failure);
            return false;
        }
    }

    /** Returns an executor that runs every task through {@link #run}. */
    public static Executor guarded(String name, Executor executor) {
        return task -> executor.execute(() -> run(name, task));
    }

    /**
     * Logs and counts a failure that the caller caught. Executors reject work during shutdown, which does not count as
     * a failure.
     */
    public static void failed(String name, Throwable failure) {
        if (failure instanceof RejectedExecutionException) {
            LOG.atDebug().addKeyValue("task", name).setCause(failure).log("background task was rejected");
            return;
        }
        FAILURES.merge(name, 1L, Long::sum);
        LOG.atError()
                .addKeyValue("task", name)
                .addKeyValue("thread", Thread.currentThread().getName())
                .setCause(failure)
                .log("background task failed");
    }

    /** The number of failures since the process started, by task name. */
    public static Map<String, Long> failures() {
        return Map.copyOf(FAILURES);
    }
}
