package dev.praetor.agent.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.LostIndexCheck;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A response kept fresh by background blocking queries, from the first read until the entry is closed. Thread-safe;
 * the lock is not held during callbacks.
 */
final class RefreshedEntry<Q, R> implements Entry<R> {

    private final CacheSource<Q, R> source;
    private final Clock clock;
    private final Timers timers;
    private final RandomGenerator random;
    private final Owner owner;

    @GuardedBy("this")
    private final List<Waiter<R>> waiters = new ArrayList<>();

    @GuardedBy("this")
    private @Nullable RpcResponse<R> latest;

    @GuardedBy("this")
    private long index;
    /** The time of the first failure since the latest response; {@code null} while refreshes succeed. */
    @GuardedBy("this")
    private @Nullable Long firstFailureNanos;

    /** The estimated memory of the latest response. */
    @GuardedBy("this")
    private long bytes;

    /** {@code null} before the first reader and after the entry is closed. */
    @GuardedBy("this")
    private @Nullable Refresh refresh;

    @GuardedBy("this")
    private boolean closed;

    /** Creates an entry that sends no request before its first reader arrives. */
    RefreshedEntry(CacheSource<Q, R> source, Clock clock, Timers timers, RandomGenerator random, Owner owner) {
        this.source = source;
        this.clock = clock;
        this.timers = timers;
        this.random = random;
        this.owner = owner;
    }

    /** One sequence of background reads. Its results are ignored once another one has replaced it. */
    private final class Refresh implements BlockingQueryLoop.Listener<RpcResponse<R>> {

        private final BlockingQueryLoop<RpcResponse<R>> loop =
                new BlockingQueryLoop<>(source.follow(), Duration.ZERO, this, clock, timers, random);

        @Override
        public void responded(RpcResponse<R> response) {
            RefreshedEntry.this.responded(this, response);
        }

        @Override
        public void failed(Throwable cause) {
            RefreshedEntry.this.failed(this, cause);
        }
    }

    @Override
    public Reply<Cached<R>> read(QueryOptions options) {
        Waiter<R> waiter = new Waiter<>(options, this::cancelWaiter);
        Refresh first = null;
        boolean alreadyClosed;
        synchronized (this) {
            alreadyClosed = closed;
            RpcResponse<R> cached = latest;
            if (!alreadyClosed && cached != null && Freshness.isAfter(index, waiter.minIndex)) {
                return Reply.of(new Cached<>(cached, true, ageSeconds()));
            }
            if (!alreadyClosed) {
                waiters.add(waiter);
                if (refresh == null) {
                    first = new Refresh();
                    refresh = first;
                }
                if (waiter.minIndex != 0) {
                    waiter.deadline = timers.schedule(Freshness.timeout(options), () -> timeOut(waiter));
                }
            }
        }
        if (alreadyClosed) {
            return source.fetchUncached(options);
        }
        if (first != null) {
            first.loop.begin();
        }
        return LostIndexCheck.during(
                waiter.reply, timers, () -> isBehind(options.minQueryIndex()), () -> readBehindEntry(options));
    }

    /** Sends a reader's own query to the servers, once the entry has an index that the response must reach. */
    private Reply<Cached<R>> readBehindEntry(QueryOptions options) {
        if (isBehind(1)) {
            return LostIndexCheck.retry();
        }
        QueryOptions uncached = QueryOptionsBuilder.from(options)
                .useCache(false)
                .allowStale(true)
                .build();
        return source.fetchUncached(uncached)
                .then(found ->
                        isBehind(source.indexOf(found.response()) + 1) ? Reply.of(found) : LostIndexCheck.retry());
    }

    private synchronized boolean isBehind(long other) {
        return Long.compareUnsigned(other, index) > 0;
    }

    @GuardedBy("this")
    private long ageSeconds() {
        return firstFailureNanos == null
                ? 0
                : Duration.ofNanos(clock.nanoTime() - firstFailureNanos).toSeconds();
    }

    /**
     * Handles a blocking reader's timeout: the reader gets the cached response, or else the first response to arrive.
     */
    private void timeOut(Waiter<R> waiter) {
        RpcResponse<R> cached;
        synchronized (this) {
            cached = latest;
            waiter.minIndex = 0;
            if (cached == null || !waiters.remove(waiter)) {
                return;
            }
        }
        waiter.reply.succeed(Cached.missed(cached));
    }

    private void cancelWaiter(Waiter<R> waiter) {
        Reply<Cached<R>> successor;
        synchronized (this) {
            waiter.cancelled = true;
            waiter.cancelDeadline();
            waiters.remove(waiter);
            successor = waiter.successor;
        }
        if (successor != null) {
            successor.cancel();
        }
    }

    private void responded(Refresh from, RpcResponse<R> response) {
        RpcResponse<R> previous;
        long previousBytes;
        synchronized (this) {
            previous = latest;
            previousBytes = bytes;
        }
        long size = source.sizeOf(response, previous, previousBytes);
        List<Waiter<R>> served = new ArrayList<>();
        synchronized (this) {
            if (!from.equals(refresh)) {
                return;
            }
            // The leader has confirmed a lower index, so the readers' indexes are from a lost history.
            boolean wentBack = Long.compareUnsigned(source.indexOf(response), index) < 0;
            latest = response;
            bytes = size;
            index = source.indexOf(response);
            firstFailureNanos = null;
            for (Waiter<R> waiter : waiters) {
                if (wentBack || Freshness.isAfter(index, waiter.minIndex)) {
                    waiter.cancelDeadline();
                    served.add(waiter);
                }
            }
            waiters.removeAll(served);
        }
        served.forEach(waiter -> waiter.reply.succeed(Cached.missed(response)));
        owner.resized(size);
    }

    private void failed(Refresh from, Throwable cause) {
        List<Waiter<R>> waiting;
        boolean discard;
        synchronized (this) {
            if (!from.equals(refresh)) {
                return;
            }
            discard = latest == null || Freshness.revokesAccess(cause);
            waiting = drainWaiters();
            if (firstFailureNanos == null) {
                firstFailureNanos = clock.nanoTime();
            }
            if (discard) {
                closed = true;
                latest = null;
                refresh = null;
            }
        }
        if (discard) {
            from.loop.close();
            owner.drop();
        }
        waiting.forEach(waiter -> waiter.reply.fail(cause));
    }

    @GuardedBy("this")
    private List<Waiter<R>> drainWaiters() {
        List<Waiter<R>> all = List.copyOf(waiters);
        all.forEach(Waiter::cancelDeadline);
        waiters.clear();
        return all;
    }

    @Override
    public synchronized boolean isIdle() {
        return waiters.isEmpty();
    }

    @Override
    public void invalidate() {
        Refresh outdated;
        Refresh next = new Refresh();
        synchronized (this) {
            outdated = refresh;
            if (outdated == null) {
                return;
            }
            latest = null;
            refresh = next;
        }
        outdated.loop.close();
        next.loop.begin();
    }

    @Override
    public void evict() {
        stop().forEach(this::continueUncached);
    }

    private void continueUncached(Waiter<R> waiter) {
        Reply<Cached<R>> uncached = source.fetchUncached(waiter.options);
        boolean cancelled;
        synchronized (this) {
            waiter.successor = uncached;
            cancelled = waiter.cancelled;
        }
        if (cancelled) {
            uncached.cancel();
            return;
        }
        uncached.whenDone(waiter.reply::complete);
    }

    @Override
    public void close() {
        stop().forEach(waiter -> waiter.reply.fail(new RpcException("the agent's cache was closed")));
    }

    /** Stops the background reads and returns the readers that were waiting. */
    private List<Waiter<R>> stop() {
        List<Waiter<R>> waiting;
        Refresh running;
        synchronized (this) {
            closed = true;
            latest = null;
            running = refresh;
            refresh = null;
            waiting = drainWaiters();
        }
        if (running != null) {
            running.loop.close();
        }
        return waiting;
    }
}
