package dev.praetor.agent.http;

import java.net.InetSocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The head of an API request. Any part of it may contain a secret.
 *
 * @param escapedPath the path as sent
 * @param cleanPath the decoded path without empty and dot segments
 * @param route the pattern of the route that matches the clean path, or an empty string
 * @param parameters empty if the query is malformed
 * @param token the token that the client sent, or an empty string
 */
public record AuditedRequest(
        String method,
        String escapedPath,
        String cleanPath,
        String route,
        Parameters parameters,
        String token,
        InetSocketAddress remote,
        String userAgent,
        String host) {

    private static final String API = "/v1/";

    /** Returns {@code null} if the request is not for the API. */
    static @Nullable AuditedRequest of(RequestHead head, InetSocketAddress remote, Routes routes) {
        RequestTarget target = head.target();
        String path = target.pathText();
        String cleanPath = PathRules.clean(path);
        if (!path.startsWith(API) && !cleanPath.startsWith(API)) {
            return null;
        }
        QueryString parsed =
                QueryString.hasTooManyParameters(target.query()) ? null : QueryString.parse(target.query());
        Parameters parameters = parsed == null ? QueryString.NONE : parsed;
        Headers headers = head.headers();
        Route route = routes.find(cleanPath);
        return new AuditedRequest(
                head.method(),
                target.escapedPath(),
                cleanPath,
                route == null ? "" : route.pattern(),
                parameters,
                CommonParameters.suppliedToken(parameters, headers::first),
                remote,
                Objects.requireNonNullElse(headers.first("User-Agent"), ""),
                Objects.requireNonNullElse(headers.first("Host"), ""));
    }

    /** Omits everything that may be secret. */
    @Override
    public String toString() {
        return "AuditedRequest[remote=" + remote + "]";
    }
}
