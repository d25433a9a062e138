package dev.praetor.agent.cache;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The last response to a request. A reader that finds it too old queries the servers again and stores the new response.
 * A permission error discards the response, even for a reader that allows stale data on errors. Thread-safe; this
 * object's lock is not held during callbacks.
 */
final class SimpleEntry<Q, R> implements Entry<R> {

    private final CacheSource<Q, R> source;
    private final Clock clock;
    private final Owner owner;

    private volatile @Nullable Stored<R> stored;

    /** Counts invalidations, so that a response fetched under older permissions is not stored. */
    private volatile int generation;

    private record Stored<R>(RpcResponse<R> response, long nanos) {

        Duration age(long now) {
            return Duration.ofNanos(now - nanos);
        }

        Cached<R> hit(long now) {
            return new Cached<>(response, true, age(now).toSeconds());
        }
    }

    SimpleEntry(CacheSource<Q, R> source, Clock clock, Owner owner) {
        this.source = source;
        this.clock = clock;
        this.owner = owner;
    }

    @Override
    public Reply<Cached<R>> read(QueryOptions options) {
        int startGeneration = generation;
        Stored<R> before = stored;
        long now = clock.nanoTime();
        if (before != null && Freshness.isFresh(options, before.age(now))) {
            return Reply.of(before.hit(now));
        }
        boolean allowsStale = before != null && Freshness.allowsStaleOnError(options, before.age(now));
        return source.fetchCurrent()
                .map(response -> store(response, startGeneration))
                .otherwise(cause -> failed(cause, allowsStale));
    }

    private Cached<R> store(RpcResponse<R> response, int startGeneration) {
        synchronized (this) {
            if (startGeneration != generation) {
                return Cached.missed(response);
            }
            stored = new Stored<>(response, clock.nanoTime());
        }
        owner.resized(source.sizeOf(response));
        return Cached.missed(response);
    }

    private Reply<Cached<R>> failed(Throwable cause, boolean allowsStale) {
        if (Freshness.revokesAccess(cause)) {
            invalidate();
        }
        Stored<R> stale = stored;
        if (stale == null) {
            owner.drop();
        }
        return stale != null && allowsStale ? Reply.of(stale.hit(clock.nanoTime())) : Reply.failed(cause);
    }

    @Override
    public boolean isIdle() {
        return true;
    }

    @Override
    public synchronized void invalidate() {
        generation++;
        stored = null;
    }

    @Override
    public void evict() {
        invalidate();
    }

    @Override
    public void close() {
        invalidate();
    }
}
