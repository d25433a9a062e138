package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A path pattern with its methods and handler.
 *
 * @param pattern an exact path, or a prefix if it ends with a slash
 * @param methods the allowed methods in the order of the Allow header, without OPTIONS
 * @param scope selects the headers that the server adds. Outside the API ({@code OUTSIDE}, {@code BARE}), every method
 *     is allowed and a malformed query is treated as empty
 * @param bodyLimit the maximum body size in bytes, or {@link #NO_LIMIT} for the server's limit
 * @param streamsBody whether the handler is called before the body arrives and reads it as a stream
 * @param isSlow whether the handler builds results of unbounded size and so must not run on an event loop
 * @param suffix the path suffix after an object's name that selects this route; {@code null} for endpoints without such
 *     actions
 */
record Route(
        String pattern,
        List<String> methods,
        Handler handler,
        long bodyLimit,
        EncodedResponse.Scope scope,
        boolean streamsBody,
        boolean isSlow,
        @Nullable String suffix) {
    static final long NO_LIMIT = -1;

    Route {
        methods = List.copyOf(methods);
    }

    Route(
            String pattern,
            List<String> methods,
            Handler handler,
            long bodyLimit,
            EncodedResponse.Scope scope,
            boolean streamsBody,
            boolean isSlow) {
        this(pattern, methods, handler, bodyLimit, scope, streamsBody, isSlow, null);
    }

    /** Adds the method of another endpoint with this pattern. Endpoints with the same method must share a handler. */
    Route merge(Route other) {
        String method = other.methods.getFirst();
        Map<String, Handler> handlers = new LinkedHashMap<>();
        for (String each : methods) {
            handlers.put(each, handler instanceof ByMethod merged ? merged.get(each) : handler);
        }
        Handler replaced = handlers.put(method, other.handler);
        if (!isApi() || (replaced != null && !replaced.equals(other.handler))) {
            throw new IllegalArgumentException(method + " " + pattern + " is registered twice");
        }
        return new Route(
                pattern,
                List.copyOf(handlers.keySet()),
                new ByMethod(handlers),
                Math.max(bodyLimit, other.bodyLimit),
                scope,
                streamsBody || other.streamsBody,
                isSlow || other.isSlow,
                suffix);
    }

    private record ByMethod(Map<String, Handler> handlers) implements Handler {
        Handler get(String method) {
            return Objects.requireNonNull(handlers.get(method), method);
        }

        @Override
        public Reply<Response> handle(Request request) {
            return get(request.method()).handle(request);
        }
    }

    boolean isPrefix() {
        return pattern.endsWith("/");
    }

    /** Whether the route is part of the API, with its method checks and headers. */
    boolean isApi() {
        return scope == EncodedResponse.Scope.ENDPOINT;
    }

    /** Whether a path that matches the prefix selects this action instead of the object itself. */
    boolean matchesSuffix(String path) {
        return suffix != null && !suffix.isEmpty() && path.endsWith(suffix);
    }

    /** Returns the Allow header of a 405 response. Consul omits OPTIONS for endpoints with action suffixes. */
    String allowForRejection() {
        return suffix == null ? allow() : String.join(",", methods);
    }

    /** Returns the Allow header of an OPTIONS response. */
    String allow() {
        return "OPTIONS," + String.join(",", methods);
    }
}
