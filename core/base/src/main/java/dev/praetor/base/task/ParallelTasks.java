package dev.praetor.base.task;

import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs blocking tasks in parallel, each on its own thread. Thread-safe. */
public final class ParallelTasks {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private ParallelTasks() {}

    /** Returns when all tasks are done. A failure is logged and does not affect the other tasks. */
    public static void run(Runnable... tasks) {
        CountDownLatch running = new CountDownLatch(tasks.length);
        for (Runnable task : tasks) {
            Thread.startVirtualThread(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.error("failed to stop an agent component", e);
                } finally {
                    running.countDown();
                }
            });
        }
        try {
            running.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
