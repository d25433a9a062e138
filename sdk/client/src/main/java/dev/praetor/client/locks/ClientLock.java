package dev.praetor.client.locks;

import dev.praetor.client.HeldLock;
import dev.praetor.client.context.Cluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A lock held by a dedicated session. Thread-safe. */
final class ClientLock implements HeldLock {

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final String key;
    private final long fence;
    private final Session session;
    private final long acquiredAt;
    private final AtomicBoolean reported = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Supplier<CompletableFuture<?>> stopHolder = ClientLock::alreadyStopped;
    private final Supplier<CompletableFuture<?>> releaser = this::stopAndRelease;

    ClientLock(Cluster cluster, String key, long fence, Session session) {
        this.cluster = cluster;
        this.key = key;
        this.fence = fence;
        this.session = session;
        this.acquiredAt = cluster.agents().thread().nanoTime();
        cluster.resources().add(releaser);
        session.onExpiry(() -> reportEnd(!closed.get()));
    }

    private void reportEnd(boolean lost) {
        if (!reported.getAndSet(true)) {
            Duration held = cluster.agents().thread().since(acquiredAt);
            cluster.metrics().report(metrics -> metrics.lockEnded(key, held, lost));
        }
    }

    @Override
    public long fence() {
        return fence;
    }

    @Override
    public boolean isHeld() {
        return !closed.get() && session.isAlive();
    }

    @Override
    public HeldLock onLost(Runnable task) {
        whenLost(() -> cluster.listeners().execute(task));
        return this;
    }

    /** Like {@link #onLost}, but does not queue behind the application's listeners. The task must not block. */
    void whenLost(Runnable task) {
        session.onExpiry(() -> {
            if (!closed.get()) {
                task.run();
            }
        });
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String session() {
        return session.id();
    }

    /** Makes a closing client stop the holder first. If the holder does not stop in time, the lock expires instead. */
    void beforeClientReleases(Supplier<CompletableFuture<?>> stop) {
        stopHolder = stop;
    }

    private static CompletableFuture<?> alreadyStopped() {
        return CompletableFuture.completedFuture(true);
    }

    private CompletableFuture<?> stopAndRelease() {
        return release(stopHolder);
    }

    private CompletableFuture<?> release(Supplier<CompletableFuture<?>> stop) {
        if (closed.getAndSet(true)) {
            return CompletableFuture.completedFuture(true);
        }
        reportEnd(!session.isAlive());
        return stop.get().thenCompose(stopped -> session.releaseAndDestroy(key));
    }

    /** If no agent responds, the cluster releases the lock when the session expires. */
    @Override
    public void close() {
        cluster.resources().remove(releaser);
        release(ClientLock::alreadyStopped)
                .completeOnTimeout(null, RELEASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
