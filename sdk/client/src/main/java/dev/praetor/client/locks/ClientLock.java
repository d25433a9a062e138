package dev.praetor.client.locks;

import dev.praetor.client.HeldLock;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.keys.KeyPath;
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
    private final Supplier<CompletableFuture<?>> releaser = this::release;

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
        session.onExpiry(() -> {
            if (!closed.get()) {
                cluster.listeners().execute(task);
            }
        });
        return this;
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String session() {
        return session.id();
    }

    /** Releases the lock before destroying the session, which would otherwise trigger the lock delay. */
    private CompletableFuture<?> release() {
        if (closed.getAndSet(true)) {
            return CompletableFuture.completedFuture(true);
        }
        reportEnd(!session.isAlive());
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Request release = cluster.inDatacenter(Request.put(KeyPath.of(key), "").with("release", session.id()));
        CompletableFuture<AgentResponse> released = cluster.calls().begin(release, RetryPolicy.ALWAYS);
        Futures.whenDone(
                released,
                (response, failure) -> Futures.whenDone(session.destroy(), (ended, lost) -> done.complete(true)));
        return done;
    }

    /** If no agent responds, the cluster releases the lock when the session expires. */
    @Override
    public void close() {
        cluster.resources().remove(releaser);
        release()
                .completeOnTimeout(null, RELEASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
