package dev.praetor.server.endpoint.query;

import dev.praetor.model.query.PreparedQuery;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Keeps what is made of prepared queries, as long as they stay the same. Any thread. */
final class MadeOfQueries<T> {

    /** With more than this many all are made anew as they are needed. */
    private static final int MOST = 1_000;

    /** The same for the estimated size of all values. */
    private static final long MAX_BYTES = 16 << 20;

    private final AtomicLong bytes = new AtomicLong();
    private final ToLongFunction<T> size;
    private final ConcurrentHashMap<String, Made<T>> byId = new ConcurrentHashMap<>();
    private final Function<PreparedQuery, T> maker;

    private record Made<T>(PreparedQuery row, T value) {}

    MadeOfQueries(Function<PreparedQuery, T> maker) {
        this(maker, _ -> 0);
    }

    /** @param size estimates the bytes that a value holds beyond its query */
    MadeOfQueries(Function<PreparedQuery, T> maker, ToLongFunction<T> size) {
        this.size = size;
        this.maker = maker;
    }

    /** What the maker makes of a query; fails as it does. */
    @SuppressWarnings("ReferenceEquality") // a row that was written again is another object
    T of(PreparedQuery row) {
        Made<T> known = byId.get(row.id());
        if (known != null && known.row() == row) {
            return known.value();
        }
        Made<T> made = new Made<>(row, maker.apply(row));
        long added = size.applyAsLong(made.value());
        if (bytes.addAndGet(added) > MAX_BYTES || byId.size() >= MOST) {
            bytes.set(added);
            byId.clear();
        }
        byId.put(row.id(), made);
        return made.value();
    }
}
