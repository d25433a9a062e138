package dev.praetor.server.watch;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A parked blocking query. It holds no thread, only this object, its reply and a timer. The thread that removes it from
 * the list responds to it, exactly once. The subscription's lock guards the links and {@link #expired}.
 */
final class Waiter<V, R> {

    @Nullable
    Waiter<?, ?> next;

    @Nullable
    Waiter<?, ?> previous;

    boolean parked;
    /** Set on timeout or cancellation, so that a waiter that is not parked yet never will be. */
    boolean expired;

    private final Watches engine;
    private final View<?, V> view;
    private final Read.Assembly<V, R> assembly;
    private final @Unsigned long seenIndex;
    private final boolean consistent;
    private final boolean stale;
    private final PendingReply<RpcResponse<R>> reply = new PendingReply<>(this::cancel);
    private Timers.@Nullable Timeout timeout;

    Waiter(Watches engine, View<?, V> view, Read.Assembly<V, R> assembly, QueryOptions options) {
        this.engine = engine;
        this.view = view;
        this.assembly = assembly;
        this.seenIndex = options.minQueryIndex();
        this.consistent = options.requireConsistent();
        this.stale = options.allowStale();
    }

    Reply<RpcResponse<R>> reply() {
        return reply;
    }

    View<?, V> view() {
        return view;
    }

    boolean consistent() {
        return consistent;
    }

    /** Returns whether the query may keep waiting on a follower. */
    boolean stale() {
        return stale;
    }

    boolean exceededBy(@Unsigned long index) {
        return Long.compareUnsigned(index, seenIndex) > 0;
    }

    /** Starts the timeout. Called before the waiter is parked. */
    void start(Timers timers, Duration wait) {
        timeout = timers.schedule(wait, this::expire);
    }

    private void expire() {
        if (view.subscription().unpark(this)) {
            engine.timedOut(this);
        }
    }

    private void cancel() {
        view.subscription().unpark(this);
        stop();
    }

    void stop() {
        Timers.Timeout running = timeout;
        if (running != null) {
            running.cancel();
        }
    }

    /** Responds with the view's current result. Called with no lock held. */
    void respond() {
        stop();
        RpcResponse<R> response;
        try {
            response = view.response(assembly);
        } catch (RuntimeException failure) {
            reply.fail(failure);
            return;
        }
        reply.succeed(response);
    }

    void fail(Throwable cause) {
        stop();
        reply.fail(cause);
    }
}
