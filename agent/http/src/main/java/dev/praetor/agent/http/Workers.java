package dev.praetor.agent.http;

import dev.praetor.base.reply.HandOff;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A thread pool for work that would block an event loop for more than a millisecond: large requests, filters and
 * encoding large responses. Thread-safe.
 */
final class Workers implements AutoCloseable {
    private static final String OVERLOADED = "RPC rate limit exceeded";
    private static final int THREADS = 2;
    private static final int QUEUE_CAPACITY = 1024;

    private final ExecutorService threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE_CAPACITY),
            Thread.ofPlatform().daemon().name("http-worker-", 0).factory());

    /** Whether the current thread is an event loop of this or any other server. */
    static boolean isNeeded() {
        return Thread.currentThread() instanceof FastThreadLocalThread;
    }

    /** Returns a reply that completes on a worker, or fails immediately if the queue is full. */
    Reply<Boolean> switchToWorker() {
        return new HandOff(threads, () -> new RpcException(ErrorCode.RATE_LIMITED, OVERLOADED));
    }

    /** Runs a task on a worker, or on the calling thread if the queue is full. */
    void execute(Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException full) {
            task.run();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
