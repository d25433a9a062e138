package dev.praetor.base.reply;

import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The result of a request: either ready, or pending and cancelable. No thread ever blocks on it.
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

    /** Transforms this reply's value. An exception from the function fails the result. */
    default <R> Reply<R> map(Function<? super T, ? extends R> function) {
        return new MappedReply<>(this, value -> Reply.of(function.apply(value)));
    }

    /** Continues with the function's reply if this one fails. Registers this reply's consumer immediately. */
    default Reply<T> otherwise(Function<? super Throwable, Reply<T>> function) {
        PendingReply<T> result = new PendingReply<>(this::cancel);
        whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<T>(Throwable cause)) {
                function.apply(cause).whenDone(result::complete);
            } else {
                result.complete(outcome);
            }
        });
        return result;
    }

    /** Passes the outcome to an observer just before the consumer gets it. The observer must not throw. */
    default Reply<T> peek(Consumer<Outcome<T>> observer) {
        return new PeekedReply<>(this, observer);
    }

    /** Continues with the function's reply if this one succeeds. An exception from the function fails the result. */
    default <R> Reply<R> then(Function<? super T, Reply<R>> function) {
        return new MappedReply<>(this, function);
    }
}
