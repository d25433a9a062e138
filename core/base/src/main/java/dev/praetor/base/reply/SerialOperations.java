package dev.praetor.base.reply;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs asynchronous operations in order, each after the previous one has completed. Thread-safe.
 */
public final class SerialOperations {

    private final Executor executor;
    /** The running operation, followed by those that wait. */
    @GuardedBy("this")
    private final Queue<Runnable> queue = new ArrayDeque<>();

    public SerialOperations(Executor executor) {
        this.executor = executor;
    }

    /** Queues an operation, which starts on the executor. It runs even if the reply is canceled. */
    public <T> Reply<T> submit(Supplier<Reply<T>> operation) {
        PendingReply<T> reply = new PendingReply<>();
        Runnable start = () -> Reply.defer(operation).whenDone(outcome -> {
            executor.execute(this::startNext);
            reply.complete(outcome);
        });
        executor.execute(() -> {
            if (enqueue(start)) {
                start.run();
            }
        });
        return reply;
    }

    /** Returns whether the operation is first in the queue. */
    private synchronized boolean enqueue(Runnable operation) {
        queue.add(operation);
        return queue.size() == 1;
    }

    private void startNext() {
        Runnable next;
        synchronized (this) {
            queue.remove();
            next = queue.peek();
        }
        if (next != null) {
            next.run();
        }
    }
}
