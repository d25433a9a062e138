package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps a watch for each of the most recently used routes. Their number is bounded, because each holds a connection to
 * the agent, and service names may come from user input. A route that is no longer selected stays, so that switching
 * back needs no request. Thread-safe.
 */
final class RouteCache<T> {

    private final int capacity;
    private final Function<Route, T> open;
    private final Consumer<T> close;

    /** In access order. */
    @GuardedBy("this")
    private final Map<Route, T> entries = new LinkedHashMap<>(16, 0.75f, true);

    RouteCache(int capacity, Function<Route, T> open, Consumer<T> close) {
        this.capacity = capacity;
        this.open = open;
        this.close = close;
    }

    synchronized T get(Route route) {
        T entry = entries.computeIfAbsent(route, open);
        if (entries.size() > capacity) {
            Route eldest = entries.keySet().iterator().next();
            close.accept(Objects.requireNonNull(entries.remove(eldest)));
        }
        return entry;
    }

    synchronized void clear() {
        entries.values().forEach(close);
        entries.clear();
    }
}
