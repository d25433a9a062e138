package dev.praetor.base.reply;

import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of a request: either ready, or pending and cancelable. Only a thread that may block, such as a
 * virtual thread of a background job, may {@link #await} it.
 *
 * <p>A reply has one consumer. {@link #whenDone} may be called once, from any thread. The consumer runs exactly once:
 * on the calling thread if the outcome is already known, otherwise on the thread that completes the reply. It must not
 * block.
 */
public interface Reply<T> {

    /** Registers the only consumer of the outcome. */
    void whenDone(Consumer<Outcome<T>> consumer);

    /**
     * Cancels the reply, for example because the client disconnected. Its resources are released immediately and the
     * consumer is not called. A request that has begun to change state continues. Has no effect on a completed reply.
     */
    void cancel();

    static <T> Reply<T> of(T value) {
        return new ReadyReply<>(new Outcome.Success<>(value));
    }

    /** Returns a completed reply without a value. */
    static Reply<Void> done() {
        return new ReadyReply<>(Outcome.done());
    }

    static <T> Reply<T> failed(Throwable cause) {
        return new ReadyReply<>(new Outcome.Failure<>(cause));
    }

    /**
     * Runs a task on an executor and returns its result. An exception fails the reply. Canceling the reply does not
     * stop the task.
     */
    static <T> Reply<T> by(Executor executor, Callable<? extends T> task) {
        PendingReply<T> reply = new PendingReply<>();
        executor.execute(() -> {
            try {
                reply.succeed(task.call());
            } catch (Exception cause) {
                reply.fail(cause);
            }
        });
        return reply;
    }

    /** Starts an operation once the result has a consumer. An exception from the operation fails the result. */
    static <T> Reply<T> defer(Supplier<Reply<T>> operation) {
        return done().then(_ -> operation.get());
    }

    /** Transforms this reply's value. An exception from the function fails the result. */
    default <R> Reply<R> map(Function<? super T, ? extends R> function) {
        return then(value -> Reply.of(function.apply(value)));
    }

    /**
     * Continues with the function's reply if this one fails. An exception from the function fails the result, and
     * canceling the result also cancels the function's reply.
     *
     * <p>Unlike most operators, this one registers this reply's consumer immediately. Callers rely on that to run
     * several requests in parallel, and to clean up after a failure even if the result has no consumer.
     */
    default Reply<T> otherwise(Function<? super Throwable, Reply<T>> function) {
        Reply<T> recovered = new MappedReply<>(
                this,
                outcome -> outcome instanceof Outcome.Failure<T>(Throwable cause)
                        ? function.apply(cause)
                        : new ReadyReply<>(outcome));
        PendingReply<T> result = new PendingReply<>(recovered::cancel);
        recovered.whenDone(result::complete);
        return result;
    }

    /** Passes the outcome to an observer just before the consumer gets it. The observer must not throw. */
    default Reply<T> peek(Consumer<Outcome<T>> observer) {
        return new PeekedReply<>(this, observer);
    }

    /**
     * Runs a cleanup exactly once, when this reply completes or is canceled. Like {@link #otherwise}, it registers this
     * reply's consumer immediately. The cleanup must not throw.
     */
    default Reply<T> whenEnded(Runnable cleanup) {
        AtomicBoolean ended = new AtomicBoolean();
        Runnable once = () -> {
            if (!ended.getAndSet(true)) {
                cleanup.run();
            }
        };
        PendingReply<T> result = new PendingReply<>(() -> {
            cancel();
            once.run();
        });
        whenDone(outcome -> {
            once.run();
            result.complete(outcome);
        });
        return result;
    }

    /** Continues with the function's reply if this one succeeds. An exception from the function fails the result. */
    default <R> Reply<R> then(Function<? super T, Reply<R>> function) {
        return new MappedReply<>(this, outcome -> switch (outcome) {
            case Outcome.Success<T> success -> function.apply(success.value());
            case Outcome.Failure<T> failure -> Reply.failed(failure.cause());
        });
    }

    /**
     * Blocks until this reply completes, and returns its value. An interrupt cancels the reply.
     *
     * @throws IOException if the reply fails, with the failure as its cause and the same message
     */
    default T await() throws IOException, InterruptedException {
        return switch (awaitOutcome()) {
            case Outcome.Success<T>(T value) -> value;
            case Outcome.Failure<T>(Throwable cause) -> throw new IOException(cause.getMessage(), cause);
        };
    }

    /** Like {@link #await}, but returns a failure instead of throwing it. */
    default Outcome<T> awaitOutcome() throws InterruptedException {
        BlockingQueue<Outcome<T>> done = new ArrayBlockingQueue<>(1);
        whenDone(done::add);
        try {
            return done.take();
        } catch (InterruptedException stopped) {
            cancel();
            throw stopped;
        }
    }
}
