package dev.praetor.embedded;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Counts the unfinished tasks of several executors, so that a test can wait until they are idle. State is guarded by
 * {@code this}.
 */
final class TaskTracker {

    private int tasks;

    /** Wraps an executor so that its tasks are counted. Shutting down the wrapper shuts down the executor. */
    ExecutorService counted(ExecutorService executor) {
        return new Counted(executor);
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
    synchronized boolean awaitEnd(long deadline) throws InterruptedException {
        boolean any = tasks > 0;
        while (tasks > 0) {
            long rest = deadline - System.nanoTime();
            if (rest <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, rest);
        }
        return any;
    }

    private final class Counted extends AbstractExecutorService {

        private final ExecutorService executor;

        Counted(ExecutorService executor) {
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
            } catch (RuntimeException refused) {
                end();
                throw refused;
            }
        }

        @Override
        public void shutdown() {
            executor.shutdown();
        }

        /** Stops counting the tasks that never ran. */
        @Override
        public List<Runnable> shutdownNow() {
            List<Runnable> left = executor.shutdownNow();
            left.forEach(task -> end());
            return left;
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
