package dev.praetor.mesh.source;

import dev.praetor.base.reply.Reply;
import dev.praetor.mesh.graph.Result;
import dev.praetor.model.request.QueryOptions;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The query behind an input.
 *
 * @param index extracts the index to block on; {@code null} for a query that has to be polled
 * @param reduce drops everything that proxies do not use
 * @param timeout how many failures count as loading before the rest of the configuration is sent without the input;
 *     with 0, a late first response counts as a failure too
 * @param fallback the value while the servers do not support peering; null if that is a failure like any other
 */
record InputQuery<R, T>(
        Function<QueryOptions, Reply<R>> send,
        @Nullable ToLongFunction<R> index,
        Function<R, Result<T>> reduce,
        int timeout,
        @Nullable T fallback) {

    InputQuery(
            Function<QueryOptions, Reply<R>> send,
            @Nullable ToLongFunction<R> index,
            Function<R, Result<T>> reduce,
            int timeout) {
        this(send, index, reduce, timeout, null);
    }

    InputQuery<R, T> withoutPeering(T value) {
        return new InputQuery<>(send, index, reduce, timeout, value);
    }
}
