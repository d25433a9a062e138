package dev.praetor.client.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Utilities for {@link CompletableFuture}. */
public final class Futures {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    private Futures() {}

    /**
     * Calls an action when the future completes. Logs exceptions from the action, which {@code whenComplete} would hide
     * in an unused future.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The returned future carries no new failure.
    public static <T> void whenDone(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> action) {
        future.whenComplete((value, failure) -> {
            try {
                action.accept(value, failure);
            } catch (RuntimeException | Error error) {
                LOG.log(System.Logger.Level.ERROR, "a completion callback failed", error);
            }
        });
    }
}
