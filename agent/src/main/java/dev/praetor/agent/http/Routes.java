package dev.praetor.agent.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The registered endpoints. Filled while the agent is wired, only read afterwards.
 *
 * <p>A pattern is a path that must match exactly or, when it ends with a slash, a prefix. The longest prefix wins; an exact pattern wins over any prefix.
 */
public final class Routes {
    private final Map<String, Route> byPattern = new HashMap<>();
    private final List<Route> actions = new ArrayList<>();
    private int longestPrefix;
    private @Nullable String home;

    /**
     * Registers an endpoint whose body may have any size that the server takes at all.
     *
     * @param methods allowed methods in the order of the Allow header, without OPTIONS
     */
    public Routes route(String pattern, List<String> methods, Handler handler) {
        return add(new Route(pattern, methods, handler, Route.NO_LIMIT, Answer.Scope.ENDPOINT, false, false));
    }

    /**
     * Registers what is done with one of several things at {@code <pattern><name><ending>}. The one without an ending comes first.
     *
     * @param pattern a prefix
     * @param ending such as {@code /execute}; empty for the thing itself
     */
    public Routes named(String pattern, String ending, List<String> methods, Handler handler) {
        Route route = new Route(pattern, methods, handler, Route.NO_LIMIT, Answer.Scope.ENDPOINT, false, false, ending);
        if (ending.isEmpty()) {
            return add(route);
        }
        actions.add(route);
        return this;
    }

    /** Registers an endpoint that makes results of any length itself: it is called on a worker rather than on an event loop. */
    public Routes listing(String pattern, List<String> methods, Handler handler) {
        return add(new Route(pattern, methods, handler, Route.NO_LIMIT, Answer.Scope.ENDPOINT, false, true));
    }

    /** Registers such an endpoint that refuses large bodies itself. */
    public Routes listing(String pattern, List<String> methods, long bodyLimit, Handler handler) {
        return add(new Route(pattern, methods, handler, bodyLimit, Answer.Scope.ENDPOINT, false, true));
    }

    /**
     * Registers an endpoint that refuses large bodies itself: the handler is called with an empty body as soon as the body is known to be larger than
     * the limit, and reads {@link Request#bodyLength()}.
     */
    public Routes route(String pattern, List<String> methods, long bodyLimit, Handler handler) {
        return add(new Route(pattern, methods, handler, bodyLimit, Answer.Scope.ENDPOINT, false, false));
    }

    /**
     * Registers an endpoint that takes a body of any size as it comes: the handler is called once the head is read, and
     * reads {@link Request#bodyStream()} on a thread that may block.
     */
    public Routes streamed(String pattern, List<String> methods, Handler handler) {
        return add(new Route(pattern, methods, handler, Route.NO_LIMIT, Answer.Scope.ENDPOINT, true, false));
    }

    /** Registers a path that shows the inside of this process: for every method, and without the headers of the API. */
    public Routes debug(String pattern, Handler handler) {
        return add(new Route(pattern, List.of(), handler, Route.NO_LIMIT, Answer.Scope.BARE, false, true));
    }

    /**
     * Registers a path of the web page: for every method, with none of the headers of the API but the configured ones, neither timed nor logged. The handler
     * gets no body, and compresses by itself.
     */
    public Routes page(String pattern, Handler handler) {
        return add(new Route(pattern, List.of(), handler, 0, Answer.Scope.OUTSIDE, false, false));
    }

    /** Says where {@code /} leads: to a path that is registered. */
    public void home(String path) {
        home = path;
    }

    /** Where {@code /} leads; {@code null} for nowhere. */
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

    /** The endpoint of a path; {@code null} when there is none. */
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
                return prefix.ending() == null ? prefix : action(prefix, path);
            }
        }
        return null;
    }

    private Route action(Route thing, String path) {
        for (Route action : actions) {
            if (action.pattern().equals(thing.pattern()) && action.isEndOf(path)) {
                return action;
            }
        }
        return thing;
    }

    /** All that is registered, by its pattern. */
    Collection<Route> all() {
        return byPattern.values();
    }

    /** The names of all that is registered, such as {@code GET /v1/kv/}: one for each method, and one with {@code GET} for a path that shows the inside of this process. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        for (Route route : byPattern.values()) {
            for (String method : route.scope() == Answer.Scope.BARE ? List.of("GET") : route.methods()) {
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
