package dev.praetor.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The names of an RPC method's own metrics (metrics.md). Each is {@code null} if the method has no such metric.
 *
 * @param timer times calls on the server that runs the endpoint, such as {@code kvs.apply}
 * @param clientCounter the NAME in {@code client.api.NAME} and {@code client.api.success.NAME}
 * @param cacheType the TYPE in {@code cache.TYPE.hit} and {@code cache.TYPE.miss_new}
 * @param serviceQueries the PREFIX of per-service counters such as {@code PREFIX.service.query}
 */
public record MethodMetrics(
        @Nullable String timer,
        @Nullable String clientCounter,
        @Nullable String cacheType,
        @Nullable String serviceQueries) {

    /** Calls count only in the totals for all methods. */
    public static final MethodMetrics NONE = new MethodMetrics(null, null, null, null);

    public MethodMetrics withTimer(String name) {
        return new MethodMetrics(name, clientCounter, cacheType, serviceQueries);
    }

    public MethodMetrics withClientCounter(String name) {
        return new MethodMetrics(timer, name, cacheType, serviceQueries);
    }

    public MethodMetrics withCacheType(String type) {
        return new MethodMetrics(timer, clientCounter, type, serviceQueries);
    }

    public MethodMetrics withServiceQueries(String prefix) {
        return new MethodMetrics(timer, clientCounter, cacheType, prefix);
    }
}
