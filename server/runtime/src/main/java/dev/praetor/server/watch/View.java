package dev.praetor.server.watch;

import dev.praetor.model.filter.FilterSize;
import dev.praetor.protocol.RpcResponse;
import org.jspecify.annotations.Nullable;

/**
 * A subscription's result as seen by all callers with the same permissions and filters, along with their waiters. The
 * subscription's lock guards the waiters and {@link #closed}; {@link #cached} is written under the {@link IdleViews}
 * lock.
 */
final class View<T, V> {

    final Waiters waiters = new Waiters();
    boolean closed;
    volatile boolean cached;

    /** The view's size when it was cached. Guarded by the {@link IdleViews} lock. */
    long cachedBytes;
    /** Whether the view was read since the last sweep or eviction pass. A lost write costs one evaluation. */
    volatile boolean read;

    private final Watches engine;
    private final Subscription<T> subscription;
    private final ViewRule<T, T> viewRule;
    private final ViewRule<T, V> rule;
    private volatile @Nullable Filtered<T, V> filtered;

    View(Watches engine, Subscription<T> subscription, ViewRule<T, T> viewRule, ViewRule<T, V> rule) {
        this.engine = engine;
        this.subscription = subscription;
        this.viewRule = viewRule;
        this.rule = rule;
    }

    /** The filtered result of one evaluation. */
    private record Filtered<T, V>(Evaluation<T> source, V data, boolean hidden, SharedEncodings encodings) {

        // An unchanged result is the same object; comparing contents would cost more than it saves.
        @SuppressWarnings("ReferenceEquality")
        boolean isFrom(Evaluation<T> evaluation) {
            return source.result() == evaluation.result();
        }
    }

    /** Returns whether this view has the given ACL filter and rule. */
    boolean hasRules(ViewRule<?, ?> otherViewRule, ViewRule<?, ?> otherRule) {
        return viewRule.equals(otherViewRule) && rule.equals(otherRule);
    }

    Subscription<T> subscription() {
        return subscription;
    }

    /** Returns the combined length of the query and filters, in characters. */
    int queryLength() {
        return subscription.query().toString().length()
                + viewRule.toString().length()
                + rule.toString().length();
    }

    /**
     * The heap taken by the result, the compiled filter and the permissions, which may outlive the policies they came
     * from.
     */
    long retainedBytes() {
        return subscription.resultBytes() + viewRule.retainedBytes() + FilterSize.of(rule.toString());
    }

    /** Returns whether the filtered result for the latest snapshot is cached. */
    boolean isCurrent() {
        Filtered<T, V> existing = filtered;
        Evaluation<T> newest = subscription.cached();
        return existing != null && newest != null && existing.isFrom(newest);
    }

    <R> RpcResponse<R> response(Read.Assembly<V, R> assembly) {
        return response(subscription.current(), assembly);
    }

    <R> RpcResponse<R> response(Evaluation<T> evaluation, Read.Assembly<V, R> assembly) {
        Filtered<T, V> result = filter(evaluation);
        return new RpcResponse<>(
                assembly.reply(
                        result.data(), engine.meta(evaluation.result().index()).filteredByAcls(result.hidden())),
                result.encodings());
    }

    @SuppressWarnings("ReferenceEquality") // A rule that filters nothing returns the same instance.
    private Filtered<T, V> filter(Evaluation<T> evaluation) {
        Filtered<T, V> existing = filtered;
        if (existing != null && existing.isFrom(evaluation)) {
            return existing;
        }
        T value = evaluation.result().value();
        T allowed = viewRule.apply(value);
        V data = rule.apply(allowed);
        SharedEncodings encodings = data == value ? evaluation.encodings() : engine.newEncodings();
        return store(new Filtered<>(evaluation, data, allowed != value, encodings));
    }

    private synchronized Filtered<T, V> store(Filtered<T, V> created) {
        Filtered<T, V> existing = filtered;
        if (existing == null) {
            filtered = created;
            return created;
        }
        if (existing.isFrom(created.source())) {
            return existing;
        }
        if (Long.compareUnsigned(
                        existing.source().snapshotIndex(), created.source().snapshotIndex())
                <= 0) {
            filtered = created;
            release(existing);
        }
        return created;
    }

    /** Releases the view's own outdated encodings. The subscription manages those of the unfiltered result. */
    private void release(Filtered<T, V> outdated) {
        if (outdated.encodings() != outdated.source().encodings()) {
            outdated.encodings().release();
        }
    }

    void forgetResult() {
        filtered = null;
    }

    void releaseWhenUnused() {
        if (!subscription.releaseWhenUnused(this)) {
            return;
        }
        Filtered<T, V> last = filtered;
        if (last != null) {
            release(last);
        }
    }
}
