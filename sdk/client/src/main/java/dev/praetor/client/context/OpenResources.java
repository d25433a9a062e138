package dev.praetor.client.context;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The registrations and locks to release when the client is closed. Thread-safe. */
public final class OpenResources {

    private final Set<Supplier<CompletableFuture<?>>> all = ConcurrentHashMap.newKeySet();

    /**
     * Registers a resource.
     *
     * @param releaser starts releasing the resource
     */
    public void add(Supplier<CompletableFuture<?>> releaser) {
        all.add(releaser);
    }

    /** Unregisters a resource that has already been released. */
    public void remove(Supplier<CompletableFuture<?>> releaser) {
        all.remove(releaser);
    }

    /** Releases all resources concurrently, waiting at most {@code limit}. */
    public void release(Duration limit) {
        CompletableFuture<?>[] started = all.stream().map(Supplier::get).toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(started)
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
