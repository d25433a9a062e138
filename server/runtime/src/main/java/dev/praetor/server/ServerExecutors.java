package dev.praetor.server;

import dev.praetor.base.task.Tasks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of a server running inside an agent: two for watches, two for long reads, and one each for syntax checks
 * and leader tasks, all daemons. Timers are shared with the agent. After closing, long reads are rejected so that the
 * caller gets an error. Other tasks are discarded, because in-flight responses can still submit them.
 */
final class ServerExecutors implements AutoCloseable {

    private static final int WATCH_THREADS = 2;
    private static final int READ_THREADS = 2;
    private static final int MAX_QUEUED_READS = 1024;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

    private final ExecutorService watch = ignoringLateTasks(
            WATCH_THREADS, Thread.ofPlatform().daemon().name("watch-", 0).factory());
    private final ExecutorService reads = new ThreadPoolExecutor(
            READ_THREADS,
            READ_THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_QUEUED_READS),
            Thread.ofPlatform().daemon().name("read-", 0).factory());
    private final ExecutorService syntax =
            ignoringLateTasks(1, Thread.ofPlatform().daemon().name("syntax").factory());
    private final ExecutorService leader =
            ignoringLateTasks(1, Thread.ofPlatform().daemon().name("leader").factory());

    Executor forWatches() {
        return Tasks.guarded("watches", watch);
    }

    Executor forReads() {
        return Tasks.guarded("reads", reads);
    }

    Executor forSyntax() {
        return Tasks.guarded("syntax", syntax);
    }

    Executor forLeader() {
        return Tasks.guarded("leader", leader);
    }

    private static ExecutorService ignoringLateTasks(int threads, ThreadFactory factory) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                factory,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Lets submitted tasks finish, since they respond to clients, and interrupts them after a timeout. */
    @Override
    public void close() {
        List<ExecutorService> all = List.of(leader, syntax, reads, watch);
        all.forEach(ExecutorService::shutdown);
        long deadline = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        try {
            for (ExecutorService each : all) {
                if (!each.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    each.shutdownNow();
                }
            }
        } catch (InterruptedException interrupted) {
            all.forEach(ExecutorService::shutdownNow);
            Thread.currentThread().interrupt();
        }
    }
}
