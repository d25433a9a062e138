package dev.praetor.client.locks;

import dev.praetor.client.HeldLock;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.Futures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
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
    private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
    private final List<CompletableFuture<Boolean>> lostTasks = new CopyOnWriteArrayList<>();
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
        whenLost(() -> lost.complete(true));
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
        CompletableFuture<Boolean> ran = new CompletableFuture<>();
        lostTasks.add(ran);
        Futures.whenDone(
                lost,
                (ignored, failure) -> cluster.listeners().execute(() -> {
                    try {
                        task.run();
                    } finally {
                        ran.complete(true);
                    }
                }));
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

    /** The holder has not closed the lock, so it must learn of the loss before another can acquire it. */
    private CompletableFuture<?> stopAndRelease() {
        return release(() -> {
            lost.complete(true);
            return CompletableFuture.allOf(
                    stopHolder.get(), CompletableFuture.allOf(lostTasks.toArray(new CompletableFuture<?>[0])));
        });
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
