package dev.praetor.server.watch;

import dev.praetor.base.memory.HeapLedger;
import dev.praetor.base.reply.HandOff;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.route.AppliedIndex;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.interest.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Serves reads and parks blocking queries (ARCHITECTURE.md section 4).
 *
 * <p>A read is a {@link Query} filtered by a {@link ViewRule}. A query that is read concurrently or repeatedly becomes
 * a {@link Subscription} with one {@link View} per rule. It is evaluated once per relevant change and encoded once for
 * all readers. A one-off read is evaluated and not cached.
 *
 * <p>A blocking query whose index is not yet exceeded becomes a {@link Waiter} on a view, woken by a change, its
 * timeout or loss of leadership. The apply thread only marks subscriptions and the executor evaluates them, so a burst
 * of writes causes only as many evaluations as the executor has time for. Cached and small results are served on the
 * calling thread; large results are built on an executor that rejects work when full.
 *
 * <p>Thread-safe. The {@link CommitListener} methods must be called on the apply thread.
 */
public final class Watches implements CommitListener {

    private static final int WAKE_BATCH_SIZE = 64;
    private static final String OVERLOADED = "RPC rate limit exceeded";
    private static final Duration WAKE_INTERVAL = Duration.ofMillis(10);

    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    private final Executor readExecutor;
    private final WatchSettings settings;
    private final RandomGenerator random;
    private final InterestIndex<Subscription<?>> interests = new InterestIndex<>();
    private final ConcurrentHashMap<Query<?>, Subscription<?>> subscriptions = new ConcurrentHashMap<>();
    private final RecentQueries recent = new RecentQueries();
    private final AppliedIndex applied;
    private final IdleViews idle;
    private final EncodingCache encodings;
    private final LongAdder evaluations = new LongAdder();
    private volatile @Nullable Consensus consensus;
    private volatile @Nullable MetaSource metaSource;
    private volatile @Nullable PastReader past;
    private volatile @Unsigned long marked;
    private volatile @Unsigned long replacedAt;

    /**
     * @param executor re-evaluates changed queries and responds to waiters; a few threads
     * @param readExecutor builds large results; bounded, and a read fails if it is rejected
     * @param random the source of jitter; must be thread-safe
     */
    public Watches(
            Clock clock,
            Timers timers,
            Executor executor,
            Executor readExecutor,
            WatchSettings settings,
            RandomGenerator random) {
        this(clock, timers, executor, readExecutor, settings, random, HeapLedger.PROCESS);
    }

    Watches(
            Clock clock,
            Timers timers,
            Executor executor,
            Executor readExecutor,
            WatchSettings settings,
            RandomGenerator random,
            HeapLedger heap) {
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
        this.readExecutor = readExecutor;
        this.settings = settings;
        this.random = random;
        this.applied =
                new AppliedIndex(() -> snapshot().index(), () -> consensus().readIndex(), timers, executor);
        this.idle = new IdleViews(settings.idleViews(), heap);
        this.encodings = new EncodingCache(settings.encodedBytes(), heap);
    }

    /** Sets the Raft node that publishes to this engine. Must be called before the first read. */
    public void attach(Consensus source) {
        consensus = source;
        metaSource = new ConsensusMeta(source);
        scheduleSweep();
    }

    /** Sets the source of past states. Must be called before the first read at a past point. */
    public void attach(PastReader reader) {
        past = reader;
    }

    /** Returns the index that this server has applied, for reads that wait for one. */
    public AppliedIndex applied() {
        return applied;
    }

    /** Returns the source of response metadata. */
    public MetaSource metaSource() {
        return Objects.requireNonNull(metaSource, "attach() has not been called");
    }

    /**
     * Serves a read immediately, or when its index is exceeded or it times out (semantics.md 1.3, 1.5 to 1.9).
     * Cancelling the reply removes the waiter immediately.
     */
    public <T, V, R> Reply<RpcResponse<R>> read(Read<T, V, R> read, QueryOptions options) {
        if (options.at() != null) {
            return Objects.requireNonNull(past)
                    .read(read.query(), options.at(), options)
                    .map(found -> once(
                            read,
                            found.value(),
                            metaSource().meta(found.index()).asPast()));
        }
        if (consensus().mustConfirm(options)) {
            return consensus().readIndex().then(confirmed -> dispatchRead(read, options));
        }
        return dispatchRead(read, options);
    }

    /** Builds large uncached results on the read executor, because the calling thread may be an event loop. */
    private <T, V, R> Reply<RpcResponse<R>> dispatchRead(Read<T, V, R> read, QueryOptions options) {
        if (!read.listing() || isCached(read)) {
            return readInline(read, options);
        }
        return onReadExecutor().then(now -> readInline(read, options));
    }

    /**
     * Completes on the read executor, so that a large result can be built or encoded there. Fails if the executor is
     * full.
     */
    public Reply<Boolean> onReadExecutor() {
        return new HandOff(readExecutor, () -> new RpcException(ErrorCode.RATE_LIMITED, OVERLOADED));
    }

    /**
     * Runs a one-off query, such as a search, against the latest state on the read executor. Caches nothing and never
     * blocks for a change, regardless of the options.
     */
    public <R> Reply<R> once(Function<StateSnapshot, R> query, QueryOptions options) {
        Reply<Void> confirmed = consensus().mustConfirm(options) ? consensus().readIndex() : Reply.done();
        return confirmed.then(_ -> onReadExecutor()).map(_ -> query.apply(snapshot()));
    }

    /**
     * Delivers a query's current result and every change until the returned handle is closed. Evaluation is shared with
     * identical reads and subscribers.
     *
     * @param viewRule the subscriber's ACL filter
     */
    public <T> QuerySubscription<T> follow(Query<T> query, ViewRule<T, T> viewRule, QuerySubscriber<T> subscriber) {
        Read<T, T, Indexed<T>> read = new Read<>(
                query,
                viewRule,
                new ViewRule.Everything<>(),
                (value, meta) -> new Indexed<>(meta.index(), value),
                true,
                false);
        QuerySubscription<T> handle = new QuerySubscription<>(this, read, subscriber);
        execute(handle::next);
        return handle;
    }

    /** Returns whether the caller's filtered result is cached. */
    private <T, V> boolean isCached(Read<T, V, ?> read) {
        Subscription<T> existing = find(read.query());
        View<T, V> view = existing == null ? null : existing.find(read.viewRule(), read.rule());
        return view != null && view.isCurrent();
    }

    private <T, V, R> Reply<RpcResponse<R>> readInline(Read<T, V, R> read, QueryOptions options) {
        if (options.minQueryIndex() == 0 || read.nonBlocking()) {
            return Reply.of(readNonBlocking(read));
        }
        Subscription<?> existing = subscriptions.get(read.query());
        if (existing == null) {
            Indexed<T> found = evaluate(read.query());
            if (Long.compareUnsigned(found.index(), options.minQueryIndex()) > 0) {
                return Reply.of(once(read, found));
            }
        }
        return applied.unlessLost(
                AppliedIndex.impliedBy(options),
                park(read, options),
                () -> onReadExecutor().map(_ -> readNonBlocking(read)));
    }

    private <T, V, R> RpcResponse<R> readNonBlocking(Read<T, V, R> read) {
        Subscription<T> existing = find(read.query());
        View<T, V> view = existing == null ? null : existing.find(read.viewRule(), read.rule());
        if (view == null
                && !recent.seenBefore(Objects.hash(read.query(), read.viewRule(), read.rule()), clock.nanoTime())) {
            return once(
                    read,
                    existing == null
                            ? evaluate(read.query())
                            : existing.current().result());
        }
        if (view == null) {
            view = acquire(read);
            keepIdle(view);
        }
        view.read = true;
        return view.response(read.assembly());
    }

    private <T, V, R> RpcResponse<R> once(Read<T, V, R> read, Indexed<T> found) {
        return once(read, found.value(), meta(found.index()));
    }

    @SuppressWarnings("ReferenceEquality") // A view rule that filters nothing returns the same instance.
    private static <T, V, R> RpcResponse<R> once(Read<T, V, R> read, T value, QueryMeta unfiltered) {
        T allowed = read.viewRule().apply(value);
        QueryMeta meta = unfiltered.filteredByAcls(allowed != value);
        return new RpcResponse<>(read.assembly().reply(read.rule().apply(allowed), meta), Encodings.NONE);
    }

    private <T> Indexed<T> evaluate(Query<T> query) {
        evaluations.increment();
        return query.run(snapshot());
    }

    /** Responds from a shared, cached result when the index is exceeded, or immediately if the index is 0. */
    <T, V, R> Reply<RpcResponse<R>> park(Read<T, V, R> read, QueryOptions options) {
        while (true) {
            View<T, V> view = acquire(read);
            view.read = true;
            Subscription<T> subscription = view.subscription();
            Waiter<V, R> waiter = new Waiter<>(this, view, read.assembly(), options);
            Evaluation<T> now = subscription.current();
            if (options.minQueryIndex() == 0 || waiter.exceededBy(now.result().index())) {
                keepIdle(view);
                return Reply.of(view.response(now, read.assembly()));
            }
            waiter.start(timers, WaitTime.of(options.maxQueryTime(), settings.queryTimes(), random));
            switch (subscription.park(waiter)) {
                case PARKED -> {
                    if (isDue(waiter, subscription) && subscription.unpark(waiter)) {
                        waiter.respond();
                    }
                    return waiter.reply();
                }
                case EXPIRED -> {
                    keepIdle(view);
                    waiter.respond();
                    return waiter.reply();
                }
                case VIEW_CLOSED -> waiter.stop();
            }
        }
    }

    /** Rechecks the result and leadership, either of which may have changed while the waiter was being parked. */
    private boolean isDue(Waiter<?, ?> waiter, Subscription<?> subscription) {
        return waiter.exceededBy(subscription.current().result().index())
                || !(waiter.stale() || consensus().leadership().leading());
    }

    @SuppressWarnings("unchecked") // A query is the key of a subscription of its own type.
    private <T> @Nullable Subscription<T> find(Query<T> query) {
        return (Subscription<T>) subscriptions.get(query);
    }

    @SuppressWarnings("unchecked") // As above.
    private <T, V> View<T, V> acquire(Read<T, V, ?> read) {
        while (true) {
            Subscription<T> subscription =
                    (Subscription<T>) subscriptions.computeIfAbsent(read.query(), this::subscribe);
            View<T, V> view = subscription.acquire(read.viewRule(), read.rule());
            if (view != null) {
                return view;
            }
            remove(subscription);
        }
    }

    private <T> Subscription<T> subscribe(Query<T> query) {
        Subscription<T> subscription = new Subscription<>(this, query, interests);
        subscription.register();
        return subscription;
    }

    /** Removes a closed subscription. It must become unreachable before it stops receiving marks. */
    void remove(Subscription<?> subscription) {
        subscriptions.remove(subscription.query(), subscription);
        subscription.unregister();
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        @Unsigned long index = snapshot.index();
        interests.touchedBy(changes).forEach(subscription -> subscription.mark(index));
        marked = index;
        applied.advance(index);
    }

    @Override
    public void discarded() {
        subscriptions.values().forEach(Subscription::forgetResult);
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        @Unsigned long index = snapshot.index();
        replacedAt = index;
        List<Subscription<?>> all = new ArrayList<>(subscriptions.values());
        all.forEach(subscription -> subscription.replace(index));
        marked = index;
        applied.advance(index);
        execute(() -> wakeInBatches(all.iterator()));
    }

    /**
     * Wakes all waiters in batches. They must query again, because their indexes are meaningless in the new state
     * (semantics.md 1.8).
     */
    private void wakeInBatches(Iterator<Subscription<?>> remaining) {
        for (int count = 0; count < WAKE_BATCH_SIZE && remaining.hasNext(); count++) {
            remaining.next().release(waiter -> true);
        }
        if (remaining.hasNext()) {
            timers.schedule(WAKE_INTERVAL, () -> execute(() -> wakeInBatches(remaining)));
        }
    }

    /**
     * Called on loss of leadership. Responds to the parked non-stale queries so that their retries reach the new
     * leader. They stay parked if this server has regained leadership by the time the task runs. A server that is
     * bypassed because of a stalled disk responds to its stale queries too.
     */
    public void stepDown() {
        execute(() -> {
            if (!consensus().leadership().leading()) {
                boolean bypassed = consensus().disk().isBypassed();
                subscriptions.values().forEach(each -> each.release(waiter -> bypassed || !waiter.stale()));
            }
        });
    }

    /** Returns the current metrics. */
    public WatchMetrics metrics() {
        int waiters = 0;
        int views = 0;
        for (Subscription<?> subscription : subscriptions.values()) {
            waiters += subscription.waiting();
            views += subscription.viewCount();
        }
        return new WatchMetrics(
                subscriptions.size(), views, waiters, idle.size(), encodings.bytes(), evaluations.sum());
    }

    void timedOut(Waiter<?, ?> waiter) {
        execute(() -> {
            if (waiter.consistent()) {
                confirm(List.of(waiter));
            } else {
                respond(waiter);
            }
        });
    }

    /** Responds to consistent reads after one shared leadership check. */
    void confirm(List<Waiter<?, ?>> waiters) {
        consensus().readIndex().whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                waiters.forEach(waiter -> waiter.fail(cause));
                return;
            }
            waiters.forEach(this::respond);
        });
    }

    /** Responds to one waiter. An exception from its consumer must not affect the other waiters. */
    void respond(Waiter<?, ?> waiter) {
        try {
            waiter.respond();
        } catch (RuntimeException failure) {
            Tasks.failed("watches", failure);
        }
    }

    private void scheduleSweep() {
        timers.schedule(
                settings.idleSweep(),
                () -> execute(() -> {
                    Tasks.run("watches", idle::sweep);
                    scheduleSweep();
                }));
    }

    void keepIdle(View<?, ?> view) {
        idle.add(view);
    }

    SharedEncodings newEncodings() {
        return new SharedEncodings(encodings);
    }

    void countEvaluation() {
        evaluations.increment();
    }

    void execute(Runnable task) {
        executor.execute(task);
    }

    /** Returns the index up to which all marks are set. */
    @Unsigned
    long marked() {
        return marked;
    }

    /** Returns the index at which the whole state was last replaced, or 0 if it never was. */
    @Unsigned
    long replacedAt() {
        return replacedAt;
    }

    StateSnapshot snapshot() {
        return consensus().snapshot();
    }

    QueryMeta meta(@Unsigned long index) {
        return metaSource().meta(index == 0 ? 1 : index);
    }

    private Consensus consensus() {
        return Objects.requireNonNull(consensus, "attach() has not been called");
    }
}
