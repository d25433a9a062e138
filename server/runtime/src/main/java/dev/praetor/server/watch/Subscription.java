package dev.praetor.server.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.candidate.ListFollowed;
import dev.praetor.state.catalog.ListReadableServices;
import dev.praetor.state.config.HealthWithThresholds;
import dev.praetor.state.config.PageHealth;
import dev.praetor.state.gateway.DumpServices;
import dev.praetor.state.interest.InterestIndex;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.PageKeys;
import dev.praetor.state.table.Interest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A query that has waiters or is read often, with its latest result and its views. The package comment defines the
 * terms and explains why no wake-up is lost.
 *
 * <h2>When the cached result is valid</h2>
 *
 * <p>A result remembers the index of the snapshot on which it was evaluated. It also holds for a newer snapshot if no
 * commit in between marked this subscription. However, the apply thread publishes a snapshot before it sets the marks,
 * so for a moment a missing mark proves nothing. A reader therefore trusts the marks only once {@link Watches#marked}
 * has reached the snapshot's index, and evaluates the query again otherwise. Without this rule, a client could see a
 * write through one query and then miss it in another.
 *
 * <h2>Interests that depend on the result</h2>
 *
 * <p>Some queries know their rows only after they have run ({@link Query#interestOf}). A commit between the evaluation
 * and the registration of the new interest may set no mark. So a change of interest counts as a mark at the latest
 * index, and schedules another delivery.
 *
 * <h2>Locks</h2>
 *
 * <p>Evaluation has its own lock, so that identical reads evaluate once and the apply thread never waits for an
 * evaluation. This object's lock guards the waiter lists and the interest. Neither lock is held while responding to
 * waiters.
 */
final class Subscription<T> {

    private static final int ROW_BYTES = 64;

    private final Watches engine;
    private final Query<T> query;
    private final InterestIndex<Subscription<?>> interests;
    private final Object evaluationLock = new Object();

    /**
     * Whether a delivery is queued. It is cleared before evaluating, so a mark during the evaluation queues another.
     */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private final CopyOnWriteArrayList<View<T, ?>> views = new CopyOnWriteArrayList<>();
    private volatile @Nullable Evaluation<T> evaluation;

    /** The index of the last commit that touched the interest. */
    private volatile @Unsigned long markedAt;

    /** The index at which the whole state was last replaced. Older results are invalid even if their index is equal. */
    private volatile @Unsigned long replacedAt;

    /** The latest snapshot when the interest last changed. Marks up to this index may have been missed. */
    private volatile @Unsigned long interestChangedAt;

    /** The registered interest, or null while unregistered. */
    @GuardedBy("this")
    private @Nullable Interest interest;

    /** The number of parked waiters. Written under this object's lock; the apply thread reads it without the lock. */
    private volatile int waiting;

    @GuardedBy("this")
    private boolean closed;

    Subscription(Watches engine, Query<T> query, InterestIndex<Subscription<?>> interests) {
        this.interests = interests;
        this.engine = engine;
        this.query = query;
    }

    /** Starts receiving marks. Must be called before the first evaluation. */
    synchronized void register() {
        interest = query.interest();
        interests.add(interest, this);
    }

    synchronized void unregister() {
        if (interest != null) {
            interests.remove(interest, this);
            interest = null;
        }
    }

    Query<T> query() {
        return query;
    }

    /** Returns the number of waiters across all views. */
    int waiting() {
        return waiting;
    }

    int viewCount() {
        return views.size();
    }

    /** Called by the apply thread when data that the query depends on has changed. */
    void mark(@Unsigned long index) {
        markedAt = index;
        if (waiting > 0) {
            schedule();
        }
    }

    /** Invalidates the result after the whole state is replaced. */
    void replace(@Unsigned long index) {
        replacedAt = index;
        markedAt = index;
    }

    /** Frees the cached rows. Their encodings stay until the cache evicts them, because releasing them takes a lock. */
    void forgetResult() {
        evaluation = null;
        views.forEach(View::forgetResult);
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            engine.execute(this::deliver);
        }
    }

    /** Returns the result for the latest snapshot if it is cached, otherwise {@code null}. */
    @Nullable
    Evaluation<T> cached() {
        Evaluation<T> existing = evaluation;
        return existing != null && isValid(existing, engine.snapshot()) ? existing : null;
    }

    /** Returns the result for the latest snapshot, evaluating the query unless the cached result is still valid. */
    Evaluation<T> current() {
        StateSnapshot snapshot = engine.snapshot();
        Evaluation<T> existing = evaluation;
        if (existing != null && isValid(existing, snapshot)) {
            return existing;
        }
        Evaluation<T> fresh;
        boolean interestChanged;
        synchronized (evaluationLock) {
            snapshot = engine.snapshot();
            existing = evaluation;
            if (existing != null && isValid(existing, snapshot)) {
                return existing;
            }
            fresh = evaluate(snapshot, existing);
            Interest next = query.interestOf(fresh.result().value());
            interestChanged = next != null && changeInterest(next, snapshot);
            evaluation = fresh;
            if (existing != null && existing.encodings() != fresh.encodings()) {
                existing.encodings().release();
            }
        }
        if (interestChanged && waiting > 0) {
            schedule();
        }
        return fresh;
    }

    /**
     * The estimated memory of the current result, in bytes. Rows are mostly shared with the state, so only their number
     * counts.
     */
    long resultBytes() {
        try {
            return query.retainedBytes() + bytesOf(current().result());
        } catch (RuntimeException failure) {
            // The read that follows evaluates the query again and reports the error.
            return 0;
        }
    }

    private static long bytesOf(Indexed<?> found) {
        Object value = switch (found.value()) {
            case DumpServices.Dump dump -> dump.instances();
            case InstanceSet set -> set.instances();
            case HealthWithThresholds.Result health -> health.instances();
            case PageHealth.Page page -> page.rows();
            case ListReadableServices.Result readable -> readable.services();
            case ListFollowed.Version version -> version.entries();
            case null, default -> found.value();
        };
        if (value instanceof PageKeys.Result page) {
            return (1L + page.entries().size() + page.names().size()) * ROW_BYTES;
        }
        long rows = value instanceof Collection<?> list ? list.size() : value instanceof Map<?, ?> map ? map.size() : 1;
        return rows * ROW_BYTES;
    }

    private boolean isValid(Evaluation<T> existing, StateSnapshot snapshot) {
        @Unsigned long index = snapshot.index();
        if (Long.compareUnsigned(existing.snapshotIndex(), index) >= 0) {
            return Long.compareUnsigned(existing.snapshotIndex(), replacedAt) >= 0;
        }
        return Long.compareUnsigned(engine.marked(), index) >= 0
                && Long.compareUnsigned(existing.snapshotIndex(), markedAt) >= 0
                && Long.compareUnsigned(existing.snapshotIndex(), interestChangedAt) >= 0
                && Long.compareUnsigned(existing.result().index(), query.sharedIndex(snapshot)) >= 0;
    }

    @GuardedBy("evaluationLock")
    private Evaluation<T> evaluate(StateSnapshot snapshot, @Nullable Evaluation<T> existing) {
        engine.countEvaluation();
        if (existing == null || Long.compareUnsigned(existing.snapshotIndex(), replacedAt) < 0) {
            return new Evaluation<>(snapshot.index(), query.run(snapshot), engine.newEncodings());
        }
        Indexed<T> found = query.update(snapshot, existing.result().value(), existing.snapshotIndex());
        return existing.result().index() == found.index()
                ? existing.validAt(snapshot.index())
                : new Evaluation<>(snapshot.index(), found, engine.newEncodings());
    }

    /** Registers the interest of a result that was evaluated on a snapshot. Returns whether the interest changed. */
    private synchronized boolean changeInterest(Interest next, StateSnapshot snapshot) {
        if (interest == null || interest.equals(next)) {
            return false;
        }
        // The previous result must be invalid before the old interest stops receiving marks.
        interestChangedAt = snapshot.index();
        interests.replace(interest, next, this);
        interest = next;
        interestChangedAt = engine.snapshot().index();
        return true;
    }

    /**
     * Returns the view for an ACL filter and a rule, creating it if needed. Returns {@code null} if this subscription
     * is closed.
     */
    synchronized <V> @Nullable View<T, V> acquire(ViewRule<T, T> viewRule, ViewRule<T, V> rule) {
        if (closed) {
            return null;
        }
        View<T, V> existing = find(viewRule, rule);
        if (existing != null) {
            return existing;
        }
        View<T, V> created = new View<>(engine, this, viewRule, rule);
        views.add(created);
        return created;
    }

    /** Returns the view for an ACL filter and a rule, if it exists. */
    @SuppressWarnings("unchecked") // Equal rules have the same result type.
    <V> @Nullable View<T, V> find(ViewRule<T, T> viewRule, ViewRule<T, V> rule) {
        for (View<T, ?> view : views) {
            if (view.hasRules(viewRule, rule)) {
                return (View<T, V>) view;
            }
        }
        return null;
    }

    /** The outcome of parking a waiter. */
    enum Parking {
        PARKED,
        /** The view was released in the meantime, so the waiter needs a new one. */
        VIEW_CLOSED,
        /** The waiter has already timed out or been cancelled. */
        EXPIRED
    }

    synchronized Parking park(Waiter<?, ?> waiter) {
        View<?, ?> view = waiter.view();
        if (view.closed) {
            return Parking.VIEW_CLOSED;
        }
        if (waiter.expired) {
            return Parking.EXPIRED;
        }
        view.waiters.add(waiter);
        waiting = waiting + 1;
        return Parking.PARKED;
    }

    /** Removes a waiter. Returns {@code false} if another thread removed it first and will respond to it. */
    boolean unpark(Waiter<?, ?> waiter) {
        View<?, ?> view = waiter.view();
        synchronized (this) {
            waiter.expired = true;
            if (!view.waiters.remove(waiter)) {
                return false;
            }
            waiting = waiting - 1;
            if (!view.waiters.isEmpty()) {
                return true;
            }
        }
        engine.keepIdle(view);
        return true;
    }

    /** Evaluates the query once and responds to the waiters whose index is exceeded. Runs on the engine's executor. */
    private void deliver() {
        scheduled.set(false);
        Evaluation<T> latest;
        try {
            latest = current();
        } catch (RuntimeException failure) {
            removeWaiters(waiter -> true).forEach(waiter -> waiter.fail(failure));
            return;
        }
        @Unsigned long index = latest.result().index();
        respond(removeWaiters(waiter -> waiter.exceededBy(index)));
    }

    /** Responds to the matching waiters with the current result. Runs on the engine's executor. */
    void release(Predicate<Waiter<?, ?>> condition) {
        respond(removeWaiters(condition));
    }

    private List<Waiter<?, ?>> removeWaiters(Predicate<Waiter<?, ?>> condition) {
        List<Waiter<?, ?>> removed = new ArrayList<>();
        List<View<T, ?>> emptied = new ArrayList<>(1);
        synchronized (this) {
            for (View<T, ?> view : views) {
                int before = removed.size();
                view.waiters.drainTo(condition, removed);
                if (removed.size() > before && view.waiters.isEmpty()) {
                    emptied.add(view);
                }
            }
            waiting = waiting - removed.size();
        }
        emptied.forEach(engine::keepIdle);
        return removed;
    }

    /** Consistent reads share a single leadership check. */
    private void respond(List<Waiter<?, ?>> waiters) {
        List<Waiter<?, ?>> consistent = new ArrayList<>(0);
        for (Waiter<?, ?> waiter : waiters) {
            if (waiter.consistent()) {
                consistent.add(waiter);
            } else {
                engine.respond(waiter);
            }
        }
        if (!consistent.isEmpty()) {
            engine.confirm(consistent);
        }
    }

    /**
     * Drops a view that is neither cached nor waited on, and closes the subscription with its last view. Returns false
     * if the view is still in use.
     */
    boolean releaseWhenUnused(View<?, ?> view) {
        synchronized (this) {
            if (view.cached || view.closed || !view.waiters.isEmpty()) {
                return false;
            }
            view.closed = true;
            views.remove(view);
            closed = views.isEmpty();
            if (!closed) {
                return true;
            }
        }
        engine.remove(this);
        Evaluation<T> last = evaluation;
        if (last != null) {
            last.encodings().release();
        }
        return true;
    }
}
