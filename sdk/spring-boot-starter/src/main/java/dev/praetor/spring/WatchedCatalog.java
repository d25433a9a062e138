package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.client.EndedException;
import dev.praetor.client.Instance;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.Watch;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the names and instances of services from watches, which start on first use. Only that first use can block.
 * During an outage it returns the last result, or an empty one. Thread-safe.
 *
 * <p>It does not throw if ACLs hide a service, because one exception makes a gateway discard all of its routes. The
 * watch logs the reason. Services without instances are evicted first, so that lookups of arbitrary names do not
 * displace the instances that an outage makes irreplaceable.
 *
 * <p>A gateway derives its routes from the services that have instances, and must be told when to do that again. So
 * this reports when a result that it has returned becomes outdated. Reporting a watch's first value instead would never
 * end if there are more services than watches: each report would make the gateway open evicted watches again.
 */
final class WatchedCatalog implements AutoCloseable {

    /** With the balancers of {@link LoadBalancingInterceptor}, this stays below an agent's limit of 200 connections. */
    private static final int MAX_WATCHES = 128;

    private final PraetorClient client;
    private final Function<String, Route> routes;
    private final Runnable onOutdated;
    private final RouteCache<Watched<List<Instance>>> instances;

    @GuardedBy("this")
    private @Nullable Watched<SortedMap<String, Set<String>>> names;

    /** @param onOutdated called when the services change, or when one gains its first or loses its last instance */
    WatchedCatalog(PraetorClient client, Function<String, Route> routes, Runnable onOutdated) {
        this.client = client;
        this.routes = routes;
        this.onOutdated = onOutdated;
        this.instances = new RouteCache<>(
                MAX_WATCHES,
                route -> watched(route.services(client).watch(route.lookup()), List.of(), List::isEmpty),
                each -> !each.populated,
                each -> each.watch.close());
    }

    List<Instance> instances(String service) {
        if (service.isEmpty()) {
            return List.of();
        }
        Route route = routes.apply(service);
        try {
            return instances.get(route).read();
        } catch (EndedException evictedBeforeFirstValue) {
            return readOnce(route);
        }
    }

    private List<Instance> readOnce(Route route) {
        try {
            return route.services(client).instances(route.lookup());
        } catch (PraetorException unavailable) {
            return List.of();
        }
    }

    List<String> names() {
        return List.copyOf(watchedNames().read().keySet());
    }

    private synchronized Watched<SortedMap<String, Set<String>>> watchedNames() {
        if (names == null) {
            names = watched(client.stale().services().watchList(), Collections.emptySortedMap(), Map::keySet);
        }
        return names;
    }

    private <T> Watched<T> watched(Watch<T> watch, T empty, Function<T, Object> summary) {
        Watched<T> watched = new Watched<>(watch, empty, summary);
        watch.onChange(value -> {
            if (watched.isOutdatedBy(value)) {
                onOutdated.run();
            }
        });
        return watched;
    }

    /** Stops all watches. A later call starts its watch again. */
    @Override
    public synchronized void close() {
        instances.clear();
        if (names != null) {
            names.watch.close();
            names = null;
        }
    }

    private static final class Watched<T> {
        private final Watch<T> watch;
        private final T empty;
        private final Function<T, Object> summary;

        /** The summary of the first result since the last report, or null if there was none. */
        @GuardedBy("this")
        private @Nullable Object returned;

        private volatile boolean populated;

        Watched(Watch<T> watch, T empty, Function<T, Object> summary) {
            this.watch = watch;
            this.empty = empty;
            this.summary = summary;
        }

        T read() {
            // Waits for the first value without the lock. Reading again under it cannot miss a change.
            current();
            synchronized (this) {
                T value = current();
                populated = !value.equals(empty);
                returned = returned == null ? summary.apply(value) : returned;
                return value;
            }
        }

        private T current() {
            try {
                return watch.current();
            } catch (EndedException closed) {
                throw closed;
            } catch (PraetorException outageOrRefusal) {
                // The watch has logged it.
                return empty;
            }
        }

        synchronized boolean isOutdatedBy(T value) {
            populated = !value.equals(empty);
            boolean outdated = returned != null && !returned.equals(summary.apply(value));
            returned = outdated ? null : returned;
            return outdated;
        }
    }
}
