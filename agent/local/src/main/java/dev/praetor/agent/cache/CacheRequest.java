package dev.praetor.agent.cache;

import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Method;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A cacheable request that the cache can repeat on its own.
 *
 * @param request builds the RPC request from the query options
 * @param index extracts the index from a response; used only for {@link Kind#REFRESHED}
 * @param variant an extra cache key component that separates otherwise equal requests; must implement {@code equals}
 */
public record CacheRequest<Q, R>(
        Method<Q, R> method, Function<QueryOptions, Q> request, ToLongFunction<R> index, Kind kind, Object variant) {

    /** How an entry is kept fresh (semantics.md, end of section 1). */
    public enum Kind {
        /** Fetched again when it is too old for a reader. */
        SIMPLE,
        /** Like {@link #SIMPLE}, for a response that needs no permissions and is shared by all tokens. */
        PUBLIC,
        /** Kept fresh by a background blocking query; {@code Cache-Control} is ignored. */
        REFRESHED
    }

    /** A read that is kept fresh in the background. */
    public static <Q, R> CacheRequest<Q, R> refreshed(
            Method<Q, R> method, Function<QueryOptions, Q> request, ToLongFunction<R> index, Object variant) {
        return new CacheRequest<>(method, request, index, Kind.REFRESHED, variant);
    }

    /** A read that needs no permissions. Its response is kept until a reader finds it too old. */
    public static <Q, R> CacheRequest<Q, R> simple(Method<Q, R> method, Function<QueryOptions, Q> request) {
        return new CacheRequest<>(method, request, _ -> 0, Kind.PUBLIC, "");
    }
}
