package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps a watch for each of the most recently used routes. Their number is bounded, because each holds a connection to
 * the agent, and service names may come from user input. A route that is no longer selected stays, so that switching
 * back needs no request. Thread-safe.
 */
final class RouteCache<T> {

    private final int capacity;
    private final Function<Route, T> open;
    private final Predicate<T> expendable;
    private final Consumer<T> close;

    /** In access order. */
    @GuardedBy("this")
    private final Map<Route, T> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** @param expendable selects the entries that are evicted before all others */
    RouteCache(int capacity, Function<Route, T> open, Predicate<T> expendable, Consumer<T> close) {
        this.capacity = capacity;
        this.open = open;
        this.expendable = expendable;
        this.close = close;
    }

    synchronized T get(Route route) {
        T entry = entries.computeIfAbsent(route, open);
        if (entries.size() > capacity) {
            Route evicted = entries.entrySet().stream()
                    .filter(each -> !each.getKey().equals(route) && expendable.test(each.getValue()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(entries.keySet().iterator().next());
            close.accept(Objects.requireNonNull(entries.remove(evicted)));
        }
        return entry;
    }

    synchronized void clear() {
        entries.values().forEach(close);
        entries.clear();
    }
}
