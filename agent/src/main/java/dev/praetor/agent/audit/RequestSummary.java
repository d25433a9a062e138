package dev.praetor.agent.audit;

import dev.praetor.agent.http.AuditedRequest;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.PathSecrets;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.text.Excerpt;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The part of a request that may be logged: free of secrets and bounded in size.
 *
 * @param parameters the recorded query parameters
 */
record RequestSummary(
        String method,
        String endpoint,
        Map<String, String> parameters,
        String remoteAddress,
        String userAgent,
        String host) {

    private static final String HIDDEN = "hidden";
    private static final PathSecrets PATH_SECRETS = new PathSecrets(HIDDEN);

    /** The parameters that change what a write affects or how much a read returns. Any other one may hold a secret. */
    private static final List<String> PARAMETERS =
            List.of("cas", "dc", "enable", "keys", "peer", "prune", "recurse", "wan");

    /** Hiding shorter tokens, such as {@code root} in development, would garble ordinary paths. */
    private static final int MIN_HIDDEN_LENGTH = 16;

    private static final Pattern DOT_SEGMENT = Pattern.compile("(?i)(/|%2f)(\\.|%2e){2}");

    private static final int MAX_PATH_LENGTH = 4096;
    private static final int MAX_FIELD_LENGTH = 256;

    /**
     * @param token the secret of the request's token, which is hidden wherever it appears
     */
    static RequestSummary of(AuditedRequest request, String token) {
        InetSocketAddress remote = request.remote();
        return new RequestSummary(
                field(request.method(), token),
                Excerpt.of(endpoint(request, token), MAX_PATH_LENGTH),
                parameters(request.parameters(), token),
                remote.getAddress() == null ? remote.getHostString() : GoAddress.text(remote),
                field(request.userAgent(), token),
                field(request.host(), token));
    }

    private static String endpoint(AuditedRequest request, String token) {
        String clean = request.cleanPath();
        String hidden = hide(PATH_SECRETS.hide(clean, request.route()), token);
        // The path as sent can hold a secret in an escaped form, or in a segment that cleaning removed.
        boolean usePathAsSent = hidden.equals(clean)
                && !hasDotSegment(request.escapedPath())
                && PathSecrets.id(clean, request.route()).isEmpty();
        return usePathAsSent ? hide(request.escapedPath(), token) : hidden;
    }

    private static boolean hasDotSegment(String escapedPath) {
        return (escapedPath.contains("..") || escapedPath.indexOf('%') >= 0)
                && DOT_SEGMENT.matcher(escapedPath).find();
    }

    private static Map<String, String> parameters(Parameters query, String token) {
        if (query.isEmpty()) {
            return Map.of();
        }
        Map<String, String> recorded = new LinkedHashMap<>();
        for (String name : PARAMETERS) {
            String value = query.first(name);
            if (value != null) {
                // A client that joins parameters with the wrong separator sends "dc=a?token=b".
                recorded.put(name, value.contains("=") || PathSecrets.isToken(value) ? HIDDEN : field(value, token));
            }
        }
        return recorded;
    }

    private static String field(String text, String token) {
        return Excerpt.of(hide(text, token), MAX_FIELD_LENGTH);
    }

    private static String hide(String text, String token) {
        return token.length() < MIN_HIDDEN_LENGTH ? text : text.replace(token, HIDDEN);
    }

    /** Returns a copy without the ID that {@link PathSecrets#id} found. */
    RequestSummary withoutId(String route, String id) {
        return new RequestSummary(
                method, endpoint.replace(route + id, route + HIDDEN), parameters, remoteAddress, userAgent, host);
    }
}
