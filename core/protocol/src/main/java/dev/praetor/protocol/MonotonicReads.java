package dev.praetor.protocol;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Keeps a sequence of stale reads from going back in time. A lower index usually comes from a server that is behind. But
 * it is also how a rebuilt cluster or a restore on Consul's servers looks, so it cannot be ignored. Such a response is
 * therefore replaced by the leader's, whatever its index. Without a leader the read fails, and the caller keeps its last
 * result.
 *
 * <p>Reads may start on any thread, but only one at a time.
 */
public final class MonotonicReads<R> {

    private final Function<QueryOptions, Reply<R>> send;
    private final ToLongFunction<R> index;
    private volatile @Unsigned long latest;

    /** Whether the last response had a lower index. A query that blocks on the old index could then miss a restore. */
    private volatile boolean doubted;

    public MonotonicReads(Function<QueryOptions, Reply<R>> send, ToLongFunction<R> index) {
        this(send, index, 0);
    }

    /** @param known the index of a result that the caller already has */
    public MonotonicReads(Function<QueryOptions, Reply<R>> send, ToLongFunction<R> index, @Unsigned long known) {
        this.send = send;
        this.index = index;
        latest = known;
    }

    /** Returns the options for reading the leader's current result. A default read could reach a deposed leader. */
    public static QueryOptions onLeader(QueryOptions options) {
        return withoutBlocking(options)
                .allowStale(false)
                .useCache(false)
                .requireConsistent(true)
                .build();
    }

    private static QueryOptionsBuilder withoutBlocking(QueryOptions options) {
        return QueryOptionsBuilder.from(options).minQueryIndex(0).maxQueryTime(Duration.ZERO);
    }

    public Reply<R> read(QueryOptions options) {
        return send.apply(doubted ? withoutBlocking(options).build() : options)
                .then(response -> {
                    doubted = Long.compareUnsigned(index.applyAsLong(response), latest) < 0;
                    return doubted ? send.apply(onLeader(options)) : Reply.of(response);
                })
                .peek(outcome -> {
                    if (outcome instanceof Outcome.Success<R>(R response)) {
                        doubted = false;
                        latest = index.applyAsLong(response);
                    } else if (outcome instanceof Outcome.Failure<R>(Throwable cause)
                            && ErrorCode.of(cause).revokesAccess()) {
                        // The caller drops its result, so there is nothing left to protect.
                        latest = 0;
                    }
                });
    }
}
