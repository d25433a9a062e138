package dev.praetor.server.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.state.Indexed;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a subscriber by repeating a blocking query after each change. Each read is a separate task on the engine's
 * executor and starts after the previous one ends, so {@link #lastIndex} is never accessed concurrently.
 */
public final class QuerySubscription<T> implements AutoCloseable {

    private final Watches engine;
    private final Read<T, T, Indexed<T>> read;
    private final QuerySubscriber<T> subscriber;
    private final @Unsigned long initialReplacedAt;
    private @Unsigned long lastIndex;

    @GuardedBy("this")
    private @Nullable Reply<RpcResponse<Indexed<T>>> pending;

    @GuardedBy("this")
    private boolean closed;

    QuerySubscription(Watches engine, Read<T, T, Indexed<T>> read, QuerySubscriber<T> subscriber) {
        this.engine = engine;
        this.read = read;
        this.subscriber = subscriber;
        this.initialReplacedAt = engine.replacedAt();
    }

    void next() {
        Reply<RpcResponse<Indexed<T>>> reply;
        try {
            reply = engine.park(
                    read,
                    new QueryOptionsBuilder()
                            .minQueryIndex(lastIndex)
                            .allowStale(true)
                            .build());
        } catch (RuntimeException failure) {
            reply = Reply.failed(failure);
        }
        boolean alreadyClosed;
        synchronized (this) {
            alreadyClosed = closed;
            pending = reply;
        }
        if (alreadyClosed) {
            reply.cancel();
            return;
        }
        reply.whenDone(this::onResponse);
    }

    private void onResponse(Outcome<RpcResponse<Indexed<T>>> outcome) {
        if (isClosed()) {
            return;
        }
        if (engine.replacedAt() != initialReplacedAt) {
            subscriber.replaced();
            return;
        }
        switch (outcome) {
            case Outcome.Failure<RpcResponse<Indexed<T>>>(Throwable cause) -> subscriber.failed(cause);
            case Outcome.Success<RpcResponse<Indexed<T>>>(RpcResponse<Indexed<T>> response) -> {
                // The index is unchanged if the query merely timed out.
                if (Long.compareUnsigned(response.value().index(), lastIndex) > 0) {
                    lastIndex = response.value().index();
                    subscriber.changed(response);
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
            last = pending;
        }
        if (last != null) {
            last.cancel();
        }
    }
}
