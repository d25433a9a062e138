package dev.praetor.client.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** A future that propagates cancellation to its source, which the JDK's dependent futures do not. */
final class DependentFuture<T> extends CompletableFuture<T> {

    private final Future<?> origin;

    DependentFuture(Future<?> origin, CompletableFuture<T> outcome) {
        this.origin = origin;
        Futures.whenDone(outcome, (value, failure) -> {
            if (failure == null) {
                complete(value);
            } else {
                completeExceptionally(failure);
            }
        });
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        boolean cancelled = super.cancel(mayInterruptIfRunning);
        origin.cancel(true);
        return cancelled;
    }
}
