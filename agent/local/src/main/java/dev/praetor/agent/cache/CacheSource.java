package dev.praetor.agent.cache;

import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.agent.limit.Pacer;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.MonotonicReads;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the responses for one cache entry, using a fixed request and token. Thread-safe.
 *
 * @param filter the request's filter expression
 */
record CacheSource<Q, R>(Router router, Pacer pacer, CacheRequest<Q, R> request, String token, String filter) {

    /** The approximate ratio of a message's memory use (objects and cached encodings) to its msgpack size. */
    static final int COPIES = 3;

    /** Fetches the current state. Stale reads are allowed, because cached responses can be stale anyway. */
    Reply<RpcResponse<R>> fetchCurrent() {
        return send(options(0));
    }

    /** Returns a new sequence of blocking queries, which a server that is behind cannot take back in time. */
    BlockingQueryLoop.Subject<RpcResponse<R>> follow() {
        MonotonicReads<RpcResponse<R>> reads = new MonotonicReads<>(this::send, this::indexOf);
        return new BlockingQueryLoop.Subject<>(index -> reads.read(options(index)), this::indexOf);
    }

    private QueryOptions options(long index) {
        return new QueryOptions(
                token,
                index,
                index == 0 ? Duration.ZERO : Freshness.BACKGROUND_WAIT,
                true,
                false,
                // Tells the RPC layer that the caller caches the response and will repeat the query.
                true,
                Duration.ZERO,
                Duration.ZERO,
                false,
                Duration.ZERO,
                filter,
                false,
                null,
                null);
    }

    /** Bypasses the cache, using the reader's own options. */
    Reply<Cached<R>> fetchUncached(QueryOptions options) {
        return send(options).map(Cached::missed);
    }

    private Reply<RpcResponse<R>> send(QueryOptions options) {
        Q query = request.request().apply(options);
        return pacer.run(() -> router.call(request.method(), query, Caller.SELF));
    }

    /** Returns the request's msgpack size in bytes, including the token and the filter. */
    long requestSize() {
        QueryOptions options =
                new QueryOptionsBuilder().token(token).filter(filter).build();
        return MsgpackWriter.sizeOf(
                request.request().apply(options), request.method().requestCodec());
    }

    /** Returns the estimated memory of a response in bytes. A view pays for the encodings of its responses. */
    long sizeOf(RpcResponse<R> response) {
        return isFromView(response)
                ? HeapSize.of(response.value())
                : COPIES
                        * MsgpackWriter.sizeOf(
                                response.value(), request.method().replyCodec());
    }

    /** Like {@link #sizeOf(RpcResponse)}, but measures only what differs between two responses of a view. */
    long sizeOf(RpcResponse<R> response, @Nullable RpcResponse<R> previous, long previousSize) {
        return previous != null && isFromView(previous) && isFromView(response)
                ? previousSize + HeapSize.growth(previous.value(), response.value())
                : sizeOf(response);
    }

    private static boolean isFromView(RpcResponse<?> response) {
        return response.value() instanceof CatalogResponse found && found.meta().backend() == QueryMeta.STREAMING;
    }

    long indexOf(RpcResponse<R> response) {
        long index = request.index().applyAsLong(response.value());
        return index == 0 ? 1 : index;
    }

    /** Omits the token and responses. */
    @Override
    public String toString() {
        return "CacheSource[" + request.method().name() + "]";
    }
}
