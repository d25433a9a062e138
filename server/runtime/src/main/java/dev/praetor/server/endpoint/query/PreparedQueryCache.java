package dev.praetor.server.endpoint.query;

import dev.praetor.base.memory.BoundedCache;
import dev.praetor.model.query.PreparedQuery;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Caches a value derived from each prepared query until the query changes. Thread-safe. */
final class PreparedQueryCache<T> {

    private static final int MAX_ENTRIES = 1_000;
    private static final long MAX_BYTES = 16 << 20;

    private final ToLongFunction<T> size;
    private final BoundedCache<String, CacheEntry<T>> byId = new BoundedCache<>(MAX_ENTRIES, MAX_BYTES);
    private final Function<PreparedQuery, T> factory;

    private record CacheEntry<T>(PreparedQuery row, T value) {}

    PreparedQueryCache(Function<PreparedQuery, T> factory) {
        this(factory, _ -> 0);
    }

    /** @param size estimates the bytes that a value holds beyond its query */
    PreparedQueryCache(Function<PreparedQuery, T> factory, ToLongFunction<T> size) {
        this.size = size;
        this.factory = factory;
    }

    /** Returns the value for a query, computing it if needed. Exceptions propagate. */
    @SuppressWarnings("ReferenceEquality") // an updated row is a new instance
    T of(PreparedQuery row) {
        CacheEntry<T> cached = byId.get(row.id());
        if (cached != null && cached.row() == row) {
            return cached.value();
        }
        CacheEntry<T> created = new CacheEntry<>(row, factory.apply(row));
        byId.put(row.id(), created, size.applyAsLong(created.value()));
        return created.value();
    }
}
