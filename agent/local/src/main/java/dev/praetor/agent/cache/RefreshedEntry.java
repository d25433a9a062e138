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
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A response kept fresh by background blocking queries, from the first read until the entry is closed.
 *
 * <p>If the response keeps changing and nobody reads it, the entry <em>pauses</em> for as long as it has been unread, so
 * three days cost about a dozen fetches. A reader ends the pause and waits for the current response. It gets the last one
 * only if no server responds.
 *
 * <p>Thread-safe; the lock is not held during callbacks.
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

    /** The time of the first failure or pause since the latest response; {@code null} while refreshes succeed. */
    @GuardedBy("this")
    private @Nullable Long firstFailureNanos;

    /** The estimated memory of the latest response. */
    @GuardedBy("this")
    private long bytes;

    /** {@code null} before the first reader, during a pause and after the entry is closed. */
    @GuardedBy("this")
    private @Nullable Refresh refresh;

    /** Ends the last pause. Readers wait until this is {@code null}, which takes a response or a failure. */
    @GuardedBy("this")
    private Timers.@Nullable Timeout pause;

    @GuardedBy("this")
    private long readNanos;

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

        private final BlockingQueryLoop<RpcResponse<R>> loop;

        Refresh(long knownIndex) {
            loop = new BlockingQueryLoop<>(source.follow(knownIndex), Duration.ZERO, this, clock, timers, random);
        }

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
        boolean alreadyClosed;
        synchronized (this) {
            alreadyClosed = closed;
            readNanos = clock.nanoTime();
            RpcResponse<R> cached = Freshness.isAfter(index, waiter.minIndex) ? latest : null;
            if (!alreadyClosed && cached != null && pause == null) {
                return Reply.of(new Cached<>(cached, true, ageSeconds()));
            }
            if (!alreadyClosed) {
                waiters.add(waiter);
                if (cached != null) {
                    waiter.deadline = timers.schedule(Freshness.CATCH_UP_WAIT, this::serveLastResponse);
                } else if (waiter.minIndex != 0) {
                    waiter.deadline = timers.schedule(Freshness.timeout(options), () -> timeOut(waiter));
                }
            }
        }
        if (alreadyClosed) {
            return source.fetchUncached(options);
        }
        follow();
        return LostIndexCheck.during(
                waiter.reply, timers, () -> isBehind(options.minQueryIndex()), () -> readBehindEntry(options));
    }

    /** Starts the background reads unless they are running. */
    private void follow() {
        Refresh started;
        synchronized (this) {
            if (closed || refresh != null) {
                return;
            }
            started = new Refresh(latest == null ? 0 : index);
            refresh = started;
        }
        started.loop.begin();
    }

    @GuardedBy("this")
    private void endPause() {
        if (pause != null) {
            pause.cancel();
            pause = null;
        }
    }

    /** Gives up waiting for the end of a pause, because no server responds. */
    private void serveLastResponse() {
        Cached<R> last;
        List<Waiter<R>> served;
        synchronized (this) {
            if (pause == null || latest == null) {
                return;
            }
            endPause();
            last = new Cached<>(latest, true, ageSeconds());
            long known = index;
            served = removeWaiters(waiter -> Freshness.isAfter(known, waiter.minIndex));
        }
        served.forEach(waiter -> waiter.reply.succeed(last));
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
        long newIndex = source.indexOf(response);
        List<Waiter<R>> served;
        boolean pauses;
        synchronized (this) {
            if (!from.equals(refresh)) {
                return;
            }
            endPause();
            long now = clock.nanoTime();
            readNanos = waiters.isEmpty() ? readNanos : now;
            Duration unread = Duration.ofNanos(now - readNanos);
            pauses = newIndex != index && unread.compareTo(source.followedFor(response, size)) > 0;
            if (pauses) {
                refresh = null;
                pause = timers.schedule(unread, this::follow);
            }
            // The leader has confirmed a lower index, so the readers' indexes are from a lost history.
            boolean wentBack = Long.compareUnsigned(newIndex, index) < 0;
            latest = response;
            bytes = size;
            index = newIndex;
            firstFailureNanos = pauses ? now : null;
            served = removeWaiters(waiter -> wentBack || Freshness.isAfter(newIndex, waiter.minIndex));
        }
        if (pauses) {
            from.loop.close();
        }
        served.forEach(waiter -> waiter.reply.succeed(Cached.missed(response)));
        owner.resized(size);
    }

    private void failed(Refresh from, Throwable cause) {
        List<Waiter<R>> waiting;
        boolean discard;
        if (isCurrent(from) && !Freshness.revokesAccess(cause)) {
            serveLastResponse();
        }
        synchronized (this) {
            if (!from.equals(refresh)) {
                return;
            }
            endPause();
            discard = latest == null || Freshness.revokesAccess(cause);
            waiting = removeWaiters(_ -> true);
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

    private synchronized boolean isCurrent(Refresh other) {
        return other.equals(refresh);
    }

    @GuardedBy("this")
    private List<Waiter<R>> removeWaiters(Predicate<Waiter<R>> filter) {
        List<Waiter<R>> removed = waiters.stream().filter(filter).toList();
        removed.forEach(Waiter::cancelDeadline);
        waiters.removeIf(filter);
        return removed;
    }

    @Override
    public synchronized boolean isIdle() {
        return waiters.isEmpty();
    }

    @Override
    public void invalidate() {
        Refresh outdated;
        synchronized (this) {
            outdated = refresh;
            latest = null;
            refresh = null;
        }
        if (outdated != null) {
            outdated.loop.close();
            follow();
        }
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
            endPause();
            waiting = removeWaiters(_ -> true);
        }
        if (running != null) {
            running.loop.close();
        }
        return waiting;
    }
}
