package dev.praetor.server.watch;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.state.Indexed;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a subscriber by repeating a blocking query after each change. Each read is a separate task on the engine's
 * executor and starts after the previous one ends, so {@link #seen} is never accessed concurrently. This object's lock
 * guards the other state.
 */
public final class QuerySubscription<T> implements AutoCloseable {

    private final Watches engine;
    private final Read<T, T, Indexed<T>> read;
    private final QuerySubscriber<T> follower;
    private final @Unsigned long replacedBefore;
    private @Unsigned long seen;
    private @Nullable Reply<RpcResponse<Indexed<T>>> waiting;
    private boolean closed;

    QuerySubscription(Watches engine, Read<T, T, Indexed<T>> read, QuerySubscriber<T> follower) {
        this.engine = engine;
        this.read = read;
        this.follower = follower;
        this.replacedBefore = engine.replacedAt();
    }

    void next() {
        Reply<RpcResponse<Indexed<T>>> reply;
        try {
            reply = engine.park(
                    read,
                    new QueryOptionsBuilder()
                            .minQueryIndex(seen)
                            .allowStale(true)
                            .build());
        } catch (RuntimeException failure) {
            reply = Reply.failed(failure);
        }
        boolean unwanted;
        synchronized (this) {
            unwanted = closed;
            waiting = reply;
        }
        if (unwanted) {
            reply.cancel();
            return;
        }
        reply.whenDone(this::done);
    }

    private void done(Outcome<RpcResponse<Indexed<T>>> outcome) {
        if (isClosed()) {
            return;
        }
        if (engine.replacedAt() != replacedBefore) {
            follower.replaced();
            return;
        }
        switch (outcome) {
            case Outcome.Failure<RpcResponse<Indexed<T>>>(Throwable cause) -> follower.failed(cause);
            case Outcome.Success<RpcResponse<Indexed<T>>>(RpcResponse<Indexed<T>> response) -> {
                // The index is unchanged if the query merely timed out.
                if (Long.compareUnsigned(response.value().index(), seen) > 0) {
                    seen = response.value().index();
                    follower.changed(response);
                }
                engine.execute(this::next);
            }
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Cancels the subscription. The subscriber may still receive a change that is in flight. */
    @Override
    public void close() {
        Reply<RpcResponse<Indexed<T>>> last;
        synchronized (this) {
            closed = true;
            last = waiting;
        }
        if (last != null) {
            last.cancel();
        }
    }
}
