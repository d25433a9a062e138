package dev.praetor.base.reply;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A reply whose consumer runs on an executor. The task is submitted only once the consumer is known; otherwise the
 * executor could finish first and leave the work to the calling thread. Thread-safe.
 */
public final class HandOff implements Reply<Boolean> {

    private static final ScopedValue<Runnable> OBSERVER = ScopedValue.newInstance();

    private final PendingReply<Boolean> turn = new PendingReply<>();
    private final Executor executor;
    private final Supplier<RuntimeException> overloaded;

    /** The reply fails with {@code overloaded}, on the calling thread, if the executor rejects the task. */
    public HandOff(Executor executor, Supplier<RuntimeException> overloaded) {
        this.executor = executor;
        this.overloaded = overloaded;
    }

    /** Runs a task, and calls {@code onHandOff} whenever it hands work to another thread. */
    public static void observe(Runnable task, Runnable onHandOff) {
        ScopedValue.where(OBSERVER, onHandOff).run(task);
    }

    @Override
    public void whenDone(Consumer<Outcome<Boolean>> consumer) {
        OBSERVER.orElse(() -> {}).run();
        turn.whenDone(consumer);
        try {
            executor.execute(() -> turn.succeed(true));
        } catch (RejectedExecutionException full) {
            turn.fail(overloaded.get());
        }
    }

    @Override
    public void cancel() {
        turn.cancel();
    }
}
