package dev.praetor.server.watch;

import dev.praetor.model.filter.FilterSize;
import dev.praetor.protocol.RpcResponse;
import org.jspecify.annotations.Nullable;

/**
 * A subscription's result as seen by all callers with the same permissions and filters, along with their waiters. The
 * subscription's lock guards the waiters and {@link #closed}; {@link #kept} is written under the {@link IdleViews}
 * lock.
 */
final class View<T, V> {

    final Waiters waiters = new Waiters();
    boolean closed;
    volatile boolean kept;

    /** The view's size when it was cached. Guarded by the {@link IdleViews} lock. */
    long keptBytes;
    /** Whether the view was read since the last sweep or eviction pass. A lost write costs one evaluation. */
    volatile boolean read;

    private final Watches engine;
    private final Subscription<T> subscription;
    private final ViewRule<T, T> viewRule;
    private final ViewRule<T, V> rule;
    private volatile @Nullable Seen<T, V> seen;

    View(Watches engine, Subscription<T> subscription, ViewRule<T, T> viewRule, ViewRule<T, V> rule) {
        this.engine = engine;
        this.subscription = subscription;
        this.viewRule = viewRule;
        this.rule = rule;
    }

    /** The filtered result of one evaluation. */
    private record Seen<T, V>(Evaluation<T> source, V data, boolean hidden, SharedEncodings encodings) {

        // An unchanged result is the same object; comparing contents would cost more than it saves.
        @SuppressWarnings("ReferenceEquality")
        boolean of(Evaluation<T> evaluation) {
            return source.found() == evaluation.found();
        }
    }

    /** Returns whether this view has the given ACL filter and rule. */
    boolean is(ViewRule<?, ?> wantedSight, ViewRule<?, ?> wantedRule) {
        return viewRule.equals(wantedSight) && rule.equals(wantedRule);
    }

    Subscription<T> subscription() {
        return subscription;
    }

    /** Returns the combined length of the query and filters, in characters. */
    int questionLength() {
        return subscription.query().toString().length()
                + viewRule.toString().length()
                + rule.toString().length();
    }

    /** The heap taken by the result, the compiled filter and the permissions, which may outlive the policies they came from. */
    long retainedBytes() {
        return subscription.resultBytes() + viewRule.retainedBytes() + FilterSize.of(rule.toString());
    }

    /** Returns whether the filtered result for the latest snapshot is cached. */
    boolean isCurrent() {
        Seen<T, V> known = seen;
        Evaluation<T> newest = subscription.cached();
        return known != null && newest != null && known.of(newest);
    }

    <R> RpcResponse<R> response(Read.Assembly<V, R> assembly) {
        return response(subscription.current(), assembly);
    }

    <R> RpcResponse<R> response(Evaluation<T> evaluation, Read.Assembly<V, R> assembly) {
        Seen<T, V> now = see(evaluation);
        return new RpcResponse<>(
                assembly.reply(
                        now.data(), engine.meta(evaluation.found().index()).filteredByAcls(now.hidden())),
                now.encodings());
    }

    @SuppressWarnings("ReferenceEquality") // A rule that filters nothing returns the same instance.
    private Seen<T, V> see(Evaluation<T> evaluation) {
        Seen<T, V> known = seen;
        if (known != null && known.of(evaluation)) {
            return known;
        }
        T value = evaluation.found().value();
        T allowed = viewRule.see(value);
        V data = rule.see(allowed);
        SharedEncodings encodings = data == value ? evaluation.encodings() : engine.newEncodings();
        return remember(new Seen<>(evaluation, data, allowed != value, encodings));
    }

    private synchronized Seen<T, V> remember(Seen<T, V> created) {
        Seen<T, V> known = seen;
        if (known == null) {
            seen = created;
            return created;
        }
        if (known.of(created.source())) {
            return known;
        }
        if (Long.compareUnsigned(known.source().at(), created.source().at()) <= 0) {
            seen = created;
            release(known);
        }
        return created;
    }

    /** Releases the view's own outdated encodings. The subscription manages those of the unfiltered result. */
    private void release(Seen<T, V> outdated) {
        if (outdated.encodings() != outdated.source().encodings()) {
            outdated.encodings().release();
        }
    }

    void releaseWhenUnused() {
        if (!subscription.releaseWhenUnused(this)) {
            return;
        }
        Seen<T, V> last = seen;
        if (last != null) {
            release(last);
        }
    }
}
