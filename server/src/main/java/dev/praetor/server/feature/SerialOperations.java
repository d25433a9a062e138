package dev.praetor.server.feature;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs asynchronous operations in order, each after the previous one has completed. Thread-safe; the queue is owned by
 * the executor.
 */
final class SerialOperations {

    private final Executor executor;
    /** The running operation, followed by those that wait. */
    private final Queue<Runnable> queue = new ArrayDeque<>();

    /**
     * @param executor runs one task at a time
     */
    SerialOperations(Executor executor) {
        this.executor = executor;
    }

    /** Queues an operation, which starts on the executor. It runs even if the reply is canceled. */
    <T> Reply<T> submit(Supplier<Reply<T>> operation) {
        PendingReply<T> reply = new PendingReply<>();
        Runnable start = () -> Reply.done().then(_ -> operation.get()).whenDone(outcome -> {
            executor.execute(this::startNext);
            reply.complete(outcome);
        });
        executor.execute(() -> {
            queue.add(start);
            if (queue.size() == 1) {
                start.run();
            }
        });
        return reply;
    }

    private void startNext() {
        queue.remove();
        Runnable next = queue.peek();
        if (next != null) {
            next.run();
        }
    }
}
