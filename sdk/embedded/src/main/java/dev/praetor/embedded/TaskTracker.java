package dev.praetor.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Counts the unfinished tasks of several executors, so that a test can wait until they are idle. Thread-safe. */
final class TaskTracker {

    @GuardedBy("this")
    private int tasks;

    /** Wraps an executor so that its tasks are counted. Shutting down the wrapper shuts down the executor. */
    ExecutorService track(ExecutorService executor) {
        return new TrackedExecutor(executor);
    }

    private synchronized void begin() {
        tasks++;
    }

    private synchronized void end() {
        tasks--;
        if (tasks == 0) {
            notifyAll();
        }
    }

    /**
     * Waits until no task is pending.
     *
     * @param deadline a {@link System#nanoTime} value; needed because some tasks last as long as a request, such as log
     *     streaming
     * @return whether there were tasks and they finished before the deadline
     */
    synchronized boolean awaitIdle(long deadline) throws InterruptedException {
        boolean hadTasks = tasks > 0;
        while (tasks > 0) {
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        return hadTasks;
    }

    private final class TrackedExecutor extends AbstractExecutorService {

        private final ExecutorService executor;

        TrackedExecutor(ExecutorService executor) {
            this.executor = executor;
        }

        @Override
        public void execute(Runnable task) {
            begin();
            try {
                executor.execute(() -> {
                    try {
                        task.run();
                    } finally {
                        end();
                    }
                });
            } catch (RuntimeException rejected) {
                end();
                throw rejected;
            }
        }

        @Override
        public void shutdown() {
            executor.shutdown();
        }

        /** Stops counting the tasks that never ran. */
        @Override
        public List<Runnable> shutdownNow() {
            List<Runnable> neverRun = executor.shutdownNow();
            neverRun.forEach(task -> end());
            return neverRun;
        }

        @Override
        public boolean isShutdown() {
            return executor.isShutdown();
        }

        @Override
        public boolean isTerminated() {
            return executor.isTerminated();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
            return executor.awaitTermination(timeout, unit);
        }
    }
}
