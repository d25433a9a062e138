package dev.praetor.agent.stream;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.endpoint.health.HealthServiceNodes.Matching;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** A query that waits on a view. Thread-safe. */
final class HealthReader {

    private final ServiceSpecificRequest request;
    private final Matching matching;
    private final LongFunction<Reply<RpcResponse<IndexedCheckServiceNodes>>> fallbackQuery;

    /** Completes with the way to get the response, once the reader stops waiting. */
    private final PendingReply<Supplier<Reply<RpcResponse<IndexedCheckServiceNodes>>>> woken;

    /** Completes when the reader stops waiting or is canceled. */
    private final PendingReply<Boolean> done = new PendingReply<>();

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
        woken = new PendingReply<>(() -> {
            done.succeed(true);
            onCancel.accept(this);
        });
    }

    Reply<RpcResponse<IndexedCheckServiceNodes>> reply() {
        return woken.then(Supplier::get);
    }

    /** Whether this is the agent's cache, which serves the response to others until it gets the next one. */
    boolean isCache() {
        return request.options().useCache();
    }

    /** Whether the query does not block, so its client expects a response at once. */
    boolean isUrgent() {
        return request.options().minQueryIndex() == 0;
    }

    void setDeadline(Timers.Timeout timeout) {
        done.whenDone(_ -> timeout.cancel());
    }

    boolean waitsFor(KnownInstances state) {
        return state.isAfter(request.options().minQueryIndex());
    }

    boolean isAheadOf(KnownInstances state) {
        return Long.compareUnsigned(request.options().minQueryIndex(), state.index()) > 0;
    }

    void respond(KnownInstances state) {
        wake(() -> Reply.of(state.response(matching, request)));
    }

    void fail(Throwable cause) {
        wake(() -> Reply.failed(cause));
    }

    /** Continues as a blocking query, which identical readers share. */
    void fallBack() {
        wake(() -> fallbackQuery.apply(request.options().minQueryIndex()));
    }

    /** Queries without blocking, because the reader's last response may be outdated whatever its index is. */
    void refresh() {
        wake(() -> fallbackQuery.apply(0));
    }

    private void wake(Supplier<Reply<RpcResponse<IndexedCheckServiceNodes>>> response) {
        done.succeed(true);
        woken.succeed(response);
    }
}
