package dev.praetor.agent.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The route table. Filled at agent startup and read-only afterwards.
 *
 * <p>A pattern is an exact path, or a prefix if it ends with a slash. An exact match wins over any prefix, and the
 * longest prefix wins over shorter ones.
 */
public final class Routes {
    private final Map<String, Route> byPattern = new HashMap<>();
    private final List<Route> actions = new ArrayList<>();
    private int longestPrefix;
    private @Nullable String home;

    /**
     * Registers an endpoint with the server's default body limit.
     *
     * @param methods the allowed methods in the order of the Allow header, without OPTIONS
     */
    public Routes route(String pattern, List<String> methods, Handler handler) {
        return add(new Route(pattern, methods, handler, Route.NO_LIMIT, EncodedResponse.Scope.ENDPOINT, false, false));
    }

    /**
     * Registers an action on a named object at {@code <pattern><name><suffix>}. Register the route without a suffix
     * first.
     *
     * @param pattern a prefix
     * @param suffix a suffix such as {@code /execute}; empty for the object itself
     */
    public Routes objectAction(String pattern, String suffix, List<String> methods, Handler handler) {
        Route route = new Route(
                pattern, methods, handler, Route.NO_LIMIT, EncodedResponse.Scope.ENDPOINT, false, false, suffix);
        if (suffix.isEmpty()) {
            return add(route);
        }
        actions.add(route);
        return this;
    }

    /** Registers an endpoint that builds results of unbounded size. It runs on a worker instead of an event loop. */
    public Routes listing(String pattern, List<String> methods, Handler handler) {
        return add(new Route(pattern, methods, handler, Route.NO_LIMIT, EncodedResponse.Scope.ENDPOINT, false, true));
    }

    /** Registers an endpoint that runs on a worker and rejects oversized bodies itself. */
    public Routes listing(String pattern, List<String> methods, long bodyLimit, Handler handler) {
        return add(new Route(pattern, methods, handler, bodyLimit, EncodedResponse.Scope.ENDPOINT, false, true));
    }

    /**
     * Registers an endpoint that rejects oversized bodies itself. As soon as a body is known to exceed the limit, the
     * handler is called with an empty body and must check {@link Request#bodyLength()}.
     */
    public Routes route(String pattern, List<String> methods, long bodyLimit, Handler handler) {
        return add(new Route(pattern, methods, handler, bodyLimit, EncodedResponse.Scope.ENDPOINT, false, false));
    }

    /**
     * Registers an endpoint that streams a request body of any size. The handler is called after the head is parsed,
     * and must read {@link Request#bodyStream()} on a thread that may block.
     */
    public Routes streamed(String pattern, List<String> methods, Handler handler) {
        return add(new Route(pattern, methods, handler, Route.NO_LIMIT, EncodedResponse.Scope.ENDPOINT, true, false));
    }

    /** Registers a debug endpoint, which accepts every method and gets none of the API headers. */
    public Routes debug(String pattern, Handler handler) {
        return add(new Route(pattern, List.of(), handler, Route.NO_LIMIT, EncodedResponse.Scope.BARE, false, true));
    }

    /**
     * Registers a web UI path. It accepts every method, gets only the configured headers, and is neither timed nor
     * logged. The handler receives no body and does its own compression.
     */
    public Routes uiRoute(String pattern, Handler handler) {
        return add(new Route(pattern, List.of(), handler, 0, EncodedResponse.Scope.OUTSIDE, false, false));
    }

    /** Redirects {@code /} to a registered path. */
    public void home(String path) {
        home = path;
    }

    /** Returns the redirect target of {@code /}, or {@code null} if there is none. */
    @Nullable
    String home() {
        return home;
    }

    private Routes add(Route route) {
        if (byPattern.containsKey(route.pattern())) {
            throw new IllegalArgumentException("pattern " + route.pattern() + " is registered twice");
        }
        byPattern.put(route.pattern(), route);
        if (route.isPrefix()) {
            longestPrefix = Math.max(longestPrefix, route.pattern().length());
        }
        return this;
    }

    /** Returns the route for a path, or {@code null} if none matches. */
    @Nullable
    Route find(String path) {
        Route route = byPattern.get(path);
        if (route != null) {
            return route;
        }
        for (int slash = path.lastIndexOf('/', longestPrefix - 1);
                slash >= 0;
                slash = path.lastIndexOf('/', slash - 1)) {
            Route prefix = byPattern.get(path.substring(0, slash + 1));
            if (prefix != null) {
                return prefix.suffix() == null ? prefix : action(prefix, path);
            }
        }
        return null;
    }

    private Route action(Route objectRoute, String path) {
        for (Route action : actions) {
            if (action.pattern().equals(objectRoute.pattern()) && action.matchesSuffix(path)) {
                return action;
            }
        }
        return objectRoute;
    }

    /** Returns one route per registered pattern. */
    Collection<Route> all() {
        return byPattern.values();
    }

    /**
     * Returns a name such as {@code GET /v1/kv/} for each method of each route. Debug endpoints are listed with
     * {@code GET}.
     */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        for (Route route : byPattern.values()) {
            for (String method : route.scope() == EncodedResponse.Scope.BARE ? List.of("GET") : route.methods()) {
                names.add(method + " " + route.pattern());
            }
        }
        return names;
    }

    /** Whether exactly this pattern is registered. */
    boolean has(String pattern) {
        return byPattern.containsKey(pattern);
    }
}
