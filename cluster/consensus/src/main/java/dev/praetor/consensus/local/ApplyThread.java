package dev.praetor.consensus.local;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A single daemon thread that runs tasks in order and rejects them once stopped. */
final class ApplyThread implements Executor {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final ThreadPoolExecutor pool;
    private volatile @Nullable Thread thread;

    ApplyThread(String name) {
        pool = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread created = new Thread(task, name);
            created.setDaemon(true);
            thread = created;
            return created;
        });
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** Stops after the submitted tasks have run, and waits for them unless called from a task. */
    void stop() {
        pool.shutdown();
        if (Thread.currentThread().equals(thread)) {
            return;
        }
        try {
            if (!pool.awaitTermination(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                pool.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
