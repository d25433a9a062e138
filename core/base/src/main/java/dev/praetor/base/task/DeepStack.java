package dev.praetor.base.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs a deeply recursive computation on a temporary thread with a large stack, so that its result does not depend on
 * the caller's stack size or on what the JIT has compiled. Only the pages that the computation touches use memory.
 * Thread-safe.
 */
public final class DeepStack {

    /** Room for about 300,000 interpreted frames. */
    private static final long STACK_BYTES = 64L << 20;

    private DeepStack() {}

    /** Like {@link #call}, for a computation without a result. */
    public static void run(Runnable computation) {
        call(() -> {
            computation.run();
            return true;
        });
    }

    /** Blocks until the computation ends, then returns its result or rethrows its failure. */
    public static <T> T call(Supplier<T> computation) {
        Thread.Builder threads = Thread.ofPlatform().daemon().name("deep-stack").stackSize(STACK_BYTES);
        try {
            return CompletableFuture.supplyAsync(computation, threads::start).join();
        } catch (CompletionException wrapped) {
            switch (wrapped.getCause()) {
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw wrapped;
            }
        }
    }
}
