package dev.praetor.agent.http;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Calls endpoints from inside the agent, like a local HTTP client but without needing an open port. The restrictions in
 * {@code http_config} do not apply. Thread-safe.
 */
public final class InternalCalls {

    private static final InetSocketAddress SELF = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String TOKEN = "X-Consul-Token";

    private final Routes routes;
    private final LiveSettings settings;

    public InternalCalls(Routes routes, LiveSettings settings) {
        this.routes = routes;
        this.settings = settings;
    }

    /** A query parameter. */
    public record Parameter(String name, String value) {}

    /**
     * Performs a GET request.
     *
     * @param path the unescaped path
     * @param token the ACL token, or an empty string for none
     * @return a reply that never fails; errors are HTTP responses, as for any client
     */
    public Reply<Response> get(String path, List<Parameter> parameters, String token) {
        byte[] decoded = path.getBytes(StandardCharsets.UTF_8);
        StringBuilder query = new StringBuilder();
        for (Parameter parameter : parameters) {
            query.append(query.isEmpty() ? "" : "&")
                    .append(RequestTarget.escapeQuery(parameter.name().getBytes(StandardCharsets.UTF_8)))
                    .append('=')
                    .append(RequestTarget.escapeQuery(parameter.value().getBytes(StandardCharsets.UTF_8)));
        }
        RequestTarget target = new RequestTarget(decoded, RequestTarget.escapePath(decoded), query.toString());
        Route route = routes.find(target.matchPath());
        QueryString parsed = QueryString.parse(query.toString());
        if (route == null || parsed == null) {
            return Reply.of(Response.text(404, "Invalid URL path: not a recognized HTTP API endpoint\n"));
        }
        RequestHead head = new RequestHead("GET", target, headers(token), 0, false, false, false);
        HttpRequest request = new HttpRequest(head, route, parsed, new byte[0], 0, SELF);
        Reply<Response> handlerReply = Dispatcher.invoke(request, settings.get());
        PendingReply<Response> reply = new PendingReply<>(handlerReply::cancel);
        handlerReply.whenDone(outcome -> reply.succeed(
                switch (outcome) {
                    case Outcome.Success<Response> success -> success.value();
                    case Outcome.Failure<Response> failure -> StatusMapping.response(failure.cause());
                }));
        return reply;
    }

    private static Headers headers(String token) {
        if (token.isEmpty()) {
            return new Headers(new byte[0]);
        }
        byte[] bytes = (TOKEN + token).getBytes(StandardCharsets.ISO_8859_1);
        Headers headers = new Headers(bytes);
        headers.add(0, TOKEN.length(), TOKEN.length(), bytes.length);
        return headers;
    }
}
