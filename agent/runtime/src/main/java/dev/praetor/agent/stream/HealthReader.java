package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A query that waits on a view. Thread-safe. */
final class HealthReader {

    /** The estimated size in bytes of one character of a compiled filter, and of one tag or metadata pair. */
    private static final int FILTER_UNIT = 64;

    private final ServiceSpecificRequest request;
    private final Matching matching;
    private final LongFunction<Reply<RpcResponse<IndexedCheckServiceNodes>>> fallbackQuery;
    private final PendingReply<RpcResponse<IndexedCheckServiceNodes>> reply;
    private final Consumer<HealthReader> onCancel;

    @GuardedBy("this")
    private Timers.@Nullable Timeout deadline;

    @GuardedBy("this")
    private @Nullable Reply<RpcResponse<IndexedCheckServiceNodes>> fallbackReply;

    @GuardedBy("this")
    private boolean done;

    @GuardedBy("this")
    private boolean cancelled;

    /**
     * @param fallbackQuery sends an ordinary query that blocks on the given index for the reader's remaining time
     * @param onCancel called when the query is canceled
     */
    HealthReader(
            ServiceSpecificRequest request,
            Matching matching,
            LongFunction<Reply<RpcResponse<IndexedCheckServiceNodes>>> fallbackQuery,
            Consumer<HealthReader> onCancel) {
        this.request = request;
        this.matching = matching;
        this.fallbackQuery = fallbackQuery;
        this.onCancel = onCancel;
        this.reply = new PendingReply<>(this::cancel);
    }

    Reply<RpcResponse<IndexedCheckServiceNodes>> reply() {
        return reply;
    }

    /** Whether this is the agent's cache, which serves the response to others until it gets the next one. */
    boolean isCache() {
        return request.options().useCache();
    }

    synchronized void setDeadline(Timers.Timeout timeout) {
        if (done) {
            timeout.cancel();
        } else {
            deadline = timeout;
        }
    }

    boolean waitsFor(KnownInstances state) {
        return state.isAfter(request.options().minQueryIndex());
    }

    void respond(KnownInstances state) {
        finish();
        reply.succeed(state.response(matching, filterBytes(request)));
    }

    /** Returns the estimated size in bytes of the compiled filters of a request. */
    static long filterBytes(ServiceSpecificRequest request) {
        long bytes = (long) FILTER_UNIT * request.options().filter().length();
        for (String tag : Objects.requireNonNullElse(request.serviceTags(), List.<String>of())) {
            bytes += FILTER_UNIT + 2L * tag.length();
        }
        for (Map.Entry<String, String> pair : Objects.requireNonNullElse(
                        request.nodeMetaFilters(), Map.<String, String>of())
                .entrySet()) {
            bytes +=
                    2L * (FILTER_UNIT + pair.getKey().length() + pair.getValue().length());
        }
        return bytes;
    }

    void fail(Throwable cause) {
        finish();
        reply.fail(cause);
    }

    /** Continues as an ordinary blocking query. */
    void fallBack() {
        queryServers(request.options().minQueryIndex());
    }

    /**
     * Queries the servers without blocking, because the reader's last response may be outdated whatever its index is.
     */
    void refresh() {
        queryServers(0);
    }

    private void queryServers(@Unsigned long index) {
        finish();
        Reply<RpcResponse<IndexedCheckServiceNodes>> other = fallbackQuery.apply(index);
        boolean alreadyCancelled;
        synchronized (this) {
            fallbackReply = other;
            alreadyCancelled = cancelled;
        }
        if (alreadyCancelled) {
            other.cancel();
        } else {
            other.whenDone(reply::complete);
        }
    }

    private synchronized void finish() {
        done = true;
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
    }

    private void cancel() {
        Reply<RpcResponse<IndexedCheckServiceNodes>> other;
        synchronized (this) {
            cancelled = true;
            other = fallbackReply;
        }
        finish();
        if (other != null) {
            other.cancel();
        }
        onCancel.accept(this);
    }
}
