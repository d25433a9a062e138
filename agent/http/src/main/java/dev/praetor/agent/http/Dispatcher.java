package dev.praetor.agent.http;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Routes requests by the rules of http-api.md section 1.1, in their order, and encodes the endpoints' responses.
 * Stateless and thread-safe.
 */
final class Dispatcher {
    private static final String NO_ENDPOINT = "Invalid URL path: not a recognized HTTP API endpoint\n";
    private static final String NO_PATH =
            "Invalid URL path: if attempting to use the HTTP API, ensure the path starts with '/v1/'\n";
    private static final String UI_DISABLED =
            "Consul Agent: UI disabled. To enable, set ui_config.enabled=true in the agent configuration and restart.";

    /** The maximum number of bytes to indent or compress on an event loop. */
    private static final int MAX_INLINE_BYTES = 16 * 1024;

    private static final byte[] EMPTY_OBJECT = {'{', '}'};

    private final Routes routes;
    private final LiveSettings settings;
    private final RequestObserver observer;

    Dispatcher(Routes routes, LiveSettings settings, RequestObserver observer) {
        this.routes = routes;
        this.settings = settings;
        this.observer = observer;
    }

    Routes routes() {
        return routes;
    }

    /** Reports a completed request to the observer. */
    void responded(HttpRequest request, long nanoseconds) {
        if (request.route().scope() != EncodedResponse.Scope.OUTSIDE) {
            RequestTarget target = request.head().target();
            observer.responded(request, request.route().pattern(), target.escapedPath(), target.query(), nanoseconds);
        }
    }

    RoutingDecision decide(RequestHead head, InetSocketAddress remote) {
        RequestTarget target = head.target();
        String escaped = target.escapedPath();
        if (escaped.equals("*")) {
            return bare(200);
        }
        if (escaped.isEmpty() && head.method().equals("CONNECT")) {
            return outside(404, "404 page not found\n");
        }
        String restricted = SiteGuard.rejection(head, remote, settings.get());
        if (restricted != null) {
            return rejected(Response.text(403, restricted));
        }
        if (settings.get().unprintableFilter() && !PathRules.isPrintable(target.pathText())) {
            return PathRules.explainUnprintable(target.pathText())
                    .map(reason -> outside(400, reason))
                    .orElseGet(() -> bare(400));
        }
        String match = target.matchPath();
        Route route = routes.find(match);
        String cleaned = PathRules.clean(escaped);
        String redirect = redirect(target, match, cleaned, route != null);
        if (redirect != null) {
            String query = target.query().isEmpty() ? "" : "?" + target.query();
            return new RoutingDecision.Immediate(Redirect.temporary(head.method(), redirect + query));
        }
        return route == null ? outside(head, match) : endpoint(head, route, remote);
    }

    private static RoutingDecision bare(int status) {
        return new RoutingDecision.Immediate(
                new EncodedResponse(status, null, List.of(), new byte[0], false, EncodedResponse.Scope.BARE));
    }

    /** Returns the redirect target without the query, or {@code null} if there is no redirect. */
    private @Nullable String redirect(RequestTarget target, String match, String cleaned, boolean hasEndpoint) {
        boolean clean = cleaned.equals(target.escapedPath());
        if (clean && hasEndpoint) {
            return null;
        }
        String candidate = clean ? match : PathRules.clean(match);
        if (!candidate.endsWith("/") && !routes.has(candidate) && routes.has(candidate + "/")) {
            return RequestTarget.escapePath(
                    (PathRules.clean(latin(target.path())) + "/").getBytes(StandardCharsets.ISO_8859_1));
        }
        return clean ? null : RequestTarget.escapePath(cleaned.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String latin(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Handles a path that matches no endpoint. */
    private RoutingDecision outside(RequestHead head, String path) {
        if (path.equals("/")) {
            String home = routes.home();
            return home == null
                    ? outside(200, UI_DISABLED)
                    : new RoutingDecision.Immediate(Redirect.permanent(head.method(), home));
        }
        return outside(404, latin(head.target().path()).contains("/v1/") ? NO_ENDPOINT : NO_PATH);
    }

    private static RoutingDecision outside(int status, String message) {
        return new RoutingDecision.Immediate(
                EncodedResponse.of(Response.text(status, message), EncodedResponse.Scope.OUTSIDE));
    }

    private RoutingDecision endpoint(RequestHead head, Route route, InetSocketAddress remote) {
        if (QueryString.hasTooManyParameters(head.target().query())) {
            return rejected(
                    Response.text(400, "Too many query parameters: the limit is " + QueryString.MAX_PARAMETERS));
        }
        QueryString parameters = QueryString.parse(head.target().query());
        if (!route.isApi()) {
            return new RoutingDecision.Served(route, parameters == null ? QueryString.NONE : parameters);
        }
        if (parameters == null) {
            return rejected(new Response(500, Response.TEXT, List.of(), Body.EMPTY));
        }
        String method = head.method();
        if (isBlocked(head.target().pathText())) {
            return rejected(Response.text(403, "Endpoint is blocked by agent configuration"));
        }
        if (method.equals("OPTIONS")) {
            Response allowed = route.suffix() == null ? Response.empty() : Response.json(EMPTY_OBJECT);
            return rejected(allowed.with("Allow", route.allow()));
        }
        if (!route.methods().contains(method)) {
            return rejected(Response.text(405, "method " + method + " not allowed" + slashAdvice(head))
                    .with("Allow", route.allowForRejection()));
        }
        boolean writes = !method.equals("GET") && !method.equals("HEAD");
        if (writes && !settings.get().allowWriteFrom().isEmpty()) {
            if (remote.getAddress() == null) {
                return rejected(Response.text(500, "unable to parse remote addr: address @: missing port in address"));
            }
            if (!mayWrite(remote)) {
                return rejected(Response.text(403, "Access is restricted"));
            }
        }
        String unsupported = routes.rejection(method, route, parameters);
        return unsupported == null
                ? new RoutingDecision.Served(route, parameters)
                : rejected(Response.text(400, unsupported));
    }

    /** With a trailing slash, a path such as that of a registration matches another endpoint's prefix. */
    private String slashAdvice(RequestHead head) {
        String path = head.target().matchPath();
        Route meant = path.endsWith("/") ? routes.find(path.substring(0, path.length() - 1)) : null;
        return meant != null && meant.methods().contains(head.method()) ? "; remove the path's trailing slash" : "";
    }

    private static RoutingDecision rejected(Response response) {
        return new RoutingDecision.Immediate(EncodedResponse.of(response, EncodedResponse.Scope.ENDPOINT));
    }

    private boolean isBlocked(String path) {
        for (String prefix : settings.get().blockEndpoints()) {
            if (path.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private boolean mayWrite(InetSocketAddress remote) {
        InetAddress address = remote.getAddress();
        return address != null && settings.get().allowWriteFrom().stream().anyMatch(range -> range.contains(address));
    }

    Reply<Response> invokeWithCurrentSettings(HttpRequest request) {
        return invoke(request, settings.get());
    }

    /** Calls the handler. Anything it throws becomes a failed reply, so that the client always gets a response. */
    static Reply<Response> invoke(HttpRequest request, HttpSettings settings) {
        try {
            return PastReads.verified(request, StaleBound.handle(request, settings));
        } catch (RuntimeException | Error cause) {
            return Reply.failed(cause);
        }
    }

    /** Converts a handler's outcome to a response, indented and compressed if the client asked for that. */
    EncodedResponse toResponse(HttpRequest request, Outcome<Response> outcome) {
        try {
            return encode(
                    request,
                    switch (outcome) {
                        case Outcome.Success<Response> success -> success.value();
                        case Outcome.Failure<Response> failure -> failed(request, failure.cause());
                    });
        } catch (MemoryLimitException cause) {
            return EncodedResponse.of(failed(request, cause), EncodedResponse.Scope.ENDPOINT);
        } catch (RuntimeException | Error cause) {
            return EncodedResponse.of(StatusMapping.response(cause), EncodedResponse.Scope.ENDPOINT);
        }
    }

    private Response failed(HttpRequest request, Throwable cause) {
        Response response = StatusMapping.response(cause);
        RequestTarget target = request.head().target();
        String error = new String(response.body().bytes(), StandardCharsets.UTF_8);
        observer.failed(request, request.route().pattern(), target.escapedPath(), target.query(), error);
        return response;
    }

    /**
     * Whether encoding the response would block an event loop for too long, because a shared body must be encoded or a
     * large body must be indented or compressed.
     *
     * @param builtInline whether the connection's own loop built the result, which it does only for small ones
     */
    boolean isSlowToEncode(HttpRequest request, Outcome<Response> outcome, boolean builtInline) {
        if (!(outcome instanceof Outcome.Success<Response>(Response response)) || response.stream() != null) {
            return false;
        }
        if (request.route().scope() == EncodedResponse.Scope.OUTSIDE) {
            return false;
        }
        Body formatted = formatted(request, response);
        int length = formatted.knownLength();
        if (length >= 0) {
            return length > MAX_INLINE_BYTES
                    && isCompressed(request, length)
                    && compressed(formatted).knownLength() < 0;
        }
        int compact = response.body().knownLength();
        return compact < 0 ? formatted.isShared() || !builtInline : compact > MAX_INLINE_BYTES;
    }

    private EncodedResponse encode(HttpRequest request, Response response) {
        EncodedResponse.Scope scope = request.route().scope();
        if (response.stream() != null || scope == EncodedResponse.Scope.OUTSIDE) {
            return EncodedResponse.of(response, scope);
        }
        Body body = formatted(request, response);
        byte[] uncompressed = body.bytes();
        boolean compressed = isCompressed(request, uncompressed.length);
        byte[] bytes = compressed ? compressed(body).bytes() : uncompressed;
        return new EncodedResponse(
                response.status(), response.contentType(), response.headers(), bytes, compressed, scope);
    }

    private static boolean isCompressed(HttpRequest request, int length) {
        return length >= Gzip.MIN_BYTES && Gzip.isAccepted(request.header("Accept-Encoding"));
    }

    private static Body compressed(Body body) {
        return body.derived("gzip", () -> Gzip.compress(body.bytes()));
    }

    /** Returns the body, indented if required. As in Consul, only {@code ?pretty} adds a trailing newline. */
    private Body formatted(HttpRequest request, Response response) {
        boolean requested = request.parameters().has("pretty");
        boolean indented = Response.JSON.equals(response.contentType())
                && (requested || settings.get().alwaysPretty());
        return indented ? response.body().indented(requested) : response.body();
    }
}
