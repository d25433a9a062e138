package dev.praetor.agent.audit;

import dev.praetor.agent.http.AuditedRequest;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.PathSecrets;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.text.Excerpt;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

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
    private static final List<String> PARAMETERS = List.of(
            "address",
            "at",
            "cas",
            "dc",
            "destination",
            "dry-run",
            "enable",
            "keys",
            "kind",
            "name",
            "node",
            "peer",
            "prefix",
            "prune",
            "recurse",
            "since",
            "source",
            "to",
            "ttl",
            "wan");

    private static final int MAX_PATH_LENGTH = 4096;
    private static final int MAX_VALUE_LENGTH = 1024;
    private static final int MAX_FIELD_LENGTH = 256;

    /**
     * @param token the secret of the request's token, which is hidden wherever it appears
     */
    static RequestSummary of(AuditedRequest request, String token) {
        InetSocketAddress remote = request.remote();
        return new RequestSummary(
                field(request.method(), token),
                Excerpt.of(
                        PATH_SECRETS.path(request.escapedPath(), request.cleanPath(), request.route(), token),
                        MAX_PATH_LENGTH),
                parameters(request.parameters(), token),
                remote.getAddress() == null ? remote.getHostString() : GoAddress.text(remote),
                field(request.userAgent(), token),
                field(request.host(), token));
    }

    private static Map<String, String> parameters(Parameters query, String token) {
        if (query.isEmpty()) {
            return Map.of();
        }
        Map<String, String> recorded = new LinkedHashMap<>();
        for (String name : PARAMETERS) {
            String value = query.first(name);
            if (value != null) {
                // A history request applies to every kind that it lists.
                value = name.equals("kind") ? String.join(",", new LinkedHashSet<>(query.all(name))) : value;
                recorded.put(name, Excerpt.of(PATH_SECRETS.parameter(name, value, token), MAX_VALUE_LENGTH));
            }
        }
        return Collections.unmodifiableMap(recorded);
    }

    private static String field(String text, String token) {
        return Excerpt.of(PATH_SECRETS.hideToken(text, token), MAX_FIELD_LENGTH);
    }

    /** Returns a copy without the ID that {@link PathSecrets#id} found. */
    RequestSummary withoutId(String route, String id) {
        return new RequestSummary(
                method, endpoint.replace(route + id, route + HIDDEN), parameters, remoteAddress, userAgent, host);
    }
}
