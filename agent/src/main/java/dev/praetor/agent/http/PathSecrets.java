package dev.praetor.agent.http;

import dev.praetor.model.join.JoinToken;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the secrets in a decoded request path or parameter. Pure. */
public final class PathSecrets {

    /** Some clients escape their query along with the key, or omit the question mark. */
    private static final Pattern TOKEN_PARAMETER = Pattern.compile("(?i)[?&;](x-consul-)?token=");

    /** Join tokens, and the Base64 of a JSON object: JWTs and peering tokens. */
    private static final Pattern ENCODED_TOKEN =
            Pattern.compile("(?<![A-Za-z0-9])(" + JoinToken.PREFIX + "|eyJ)[A-Za-z0-9_.+=-]{32,}+.*", Pattern.DOTALL);

    /** Longer than any word of a route or the ID of a join token, and short enough for a truncated UUID. */
    private static final Pattern OPAQUE_SEGMENT = Pattern.compile("(?=[^/]*[0-9])[^/]{20,}+");

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Removed endpoints whose path ends with a secret. Old clients still call them. */
    private static final List<String> LEGACY_PATHS = List.of("/v1/acl/info/", "/v1/acl/clone/", "/v1/acl/destroy/");

    /** The routes whose argument is a public ID, which users confuse with a token's secret. */
    private static final Set<String> ID_ROUTES =
            Set.of("/v1/acl/token/", "/v1/acl/policy/", "/v1/acl/role/", "/v1/acl/binding-rule/");

    /** The routes that deal with a secret and take nothing like one as their argument. Empty stands for no route. */
    private static final Set<String> SHORT_ARGUMENT_ROUTES = Set.of("", "/v1/agent/token/", "/v1/praetor/join-token/");

    private static final String QUERY_ROUTE = "/v1/query/";
    private static final int QUERY_ID_PREFIX = 9;

    private static final int MAX_ID_LENGTH = 256;

    private final String placeholder;

    /** @param placeholder replaces each secret */
    public PathSecrets(String placeholder) {
        this.placeholder = placeholder;
    }

    /**
     * Replaces the secrets that can be recognized without a lookup.
     *
     * @param route the pattern of the matching route, or an empty string
     */
    public String hide(String path, String route) {
        for (String prefix : LEGACY_PATHS) {
            if (path.startsWith(prefix)) {
                return prefix + placeholder;
            }
        }
        String hidden = path;
        Matcher parameter = path.indexOf('=') < 0 ? null : TOKEN_PARAMETER.matcher(path);
        if (parameter != null && parameter.find()) {
            hidden = path.substring(0, parameter.end()) + placeholder;
        }
        hidden = hideEncodedToken(hidden);
        if (SHORT_ARGUMENT_ROUTES.contains(route)) {
            return hideOpaqueSegments(hidden, 0);
        }
        if (ID_ROUTES.contains(route)) {
            String id = id(hidden, route);
            return hideOpaqueSegments(hidden, route.length() + (UUID.matcher(id).matches() ? id.length() : 0));
        }
        // Whoever knows a prepared query's ID can execute it with the query's token.
        return route.equals(QUERY_ROUTE)
                ? UUID.matcher(hidden).replaceAll(id -> id.group().substring(0, QUERY_ID_PREFIX) + placeholder)
                : hidden;
    }

    /** Returns whether a parameter's value looks like a token. */
    public static boolean isToken(String value) {
        return UUID.matcher(value).find() || ENCODED_TOKEN.matcher(value).find();
    }

    /** Also hides the rest of the text, because Base64 contains slashes. */
    private String hideEncodedToken(String text) {
        return text.contains(JoinToken.PREFIX) || text.contains("eyJ")
                ? ENCODED_TOKEN.matcher(text).replaceFirst(placeholder)
                : text;
    }

    private String hideOpaqueSegments(String path, int start) {
        String[] segments = path.substring(start).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (OPAQUE_SEGMENT.matcher(segments[i]).matches()) {
                segments[i] = placeholder;
            }
        }
        return path.substring(0, start) + String.join("/", segments);
    }

    /** Returns an ACL object's ID in the path, or an empty string. Only a lookup can tell it from a secret. */
    public static String id(String path, String route) {
        if (!ID_ROUTES.contains(route)) {
            return "";
        }
        int end = path.indexOf('/', route.length());
        String id = path.substring(route.length(), end < 0 ? path.length() : end);
        return id.length() <= MAX_ID_LENGTH ? id : "";
    }
}
