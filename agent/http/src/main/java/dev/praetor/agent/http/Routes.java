package dev.praetor.agent.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The route table. Filled at agent startup and read-only afterwards.
 *
 * <p>A pattern is an exact path, or a prefix if it ends with a slash. An exact match wins over any prefix, and the
 * longest prefix wins over shorter ones. The Allow header lists methods in the order of their declarations.
 */
public final class Routes {
    private final Map<String, Route> byPattern = new HashMap<>();
    private final List<Route> actions = new ArrayList<>();
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final Map<Operation, UnsupportedParameters> unsupported = new HashMap<>();
    private int longestPrefix;
    private @Nullable String home;
    private String datacenter = "";

    private record Operation(String method, String pattern, String suffix) {
        Operation(String method, Route route) {
            this(method, route.pattern(), Objects.requireNonNullElse(route.suffix(), ""));
        }
    }

    public Endpoint.Builder get(String path, String summary) {
        return new Endpoint.Builder(this, "GET", path, summary);
    }

    public Endpoint.Builder put(String path, String summary) {
        return new Endpoint.Builder(this, "PUT", path, summary);
    }

    public Endpoint.Builder post(String path, String summary) {
        return new Endpoint.Builder(this, "POST", path, summary);
    }

    public Endpoint.Builder delete(String path, String summary) {
        return new Endpoint.Builder(this, "DELETE", path, summary);
    }

    /** Returns the declared endpoints, without debug and web UI paths. */
    public List<Endpoint> endpoints() {
        return List.copyOf(endpoints);
    }

    void add(Endpoint endpoint, Route route) {
        if (route.suffix() != null && !route.suffix().isEmpty()) {
            actions.add(route);
        } else {
            Route earlier = byPattern.remove(route.pattern());
            add(earlier == null ? route : earlier.merge(route));
        }
        endpoints.add(endpoint);
        unsupported.put(new Operation(endpoint.method(), route), UnsupportedParameters.of(endpoint));
    }

    /** Sets the agent's datacenter, the only one that a change to the agent may name. */
    public Routes datacenter(String name) {
        datacenter = name;
        return this;
    }

    /** Returns the error for a parameter that the endpoint must not ignore, or null. */
    @Nullable
    String rejection(String method, Route route, Parameters parameters) {
        UnsupportedParameters names = parameters.isEmpty() ? null : unsupported.get(new Operation(method, route));
        return names == null ? null : names.rejection(parameters, datacenter);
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
