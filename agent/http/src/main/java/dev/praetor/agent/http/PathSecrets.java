package dev.praetor.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.text.RedactedUrl;
import dev.praetor.model.join.JoinToken;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides the secrets in a request URL, for both the audit log and the agent log. Pure. */
public final class PathSecrets {

    /** A token parameter inside the path, from a client that escapes the query with the key or omits the "?". */
    private static final Pattern TOKEN_PARAMETER = Pattern.compile("(?i)[?&;](x-consul-)?token=");

    /** Join tokens, and the Base64 of a JSON object: JWTs and peering tokens. */
    private static final Pattern ENCODED_TOKEN =
            Pattern.compile("(?<![A-Za-z0-9])(" + JoinToken.PREFIX + "|eyJ)[A-Za-z0-9_.+=-]{32,}+.*", Pattern.DOTALL);

    /**
     * A path segment that looks like a secret: at least 20 characters, with a digit. The words of routes and the IDs of
     * join tokens are shorter, while even a somewhat truncated UUID matches.
     */
    private static final Pattern OPAQUE_SEGMENT = Pattern.compile("(?=[^/]*[0-9])[^/]{20,}+");

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Removed endpoints whose path ends with a secret. Old clients still call them. */
    private static final List<String> LEGACY_PATHS = List.of("/v1/acl/info/", "/v1/acl/clone/", "/v1/acl/destroy/");

    /** The routes whose argument is a public ID, which users confuse with a token's secret. */
    private static final Set<String> ID_ROUTES =
            Set.of("/v1/acl/token/", "/v1/acl/policy/", "/v1/acl/role/", "/v1/acl/binding-rule/");

    /**
     * The routes whose argument is normally short, such as the token type in {@code /v1/agent/token/default}. A long
     * argument is probably a secret that was put there by mistake, so it is hidden. The empty string stands for
     * requests that match no route.
     */
    private static final Set<String> SHORT_ARGUMENT_ROUTES = Set.of("", "/v1/agent/token/", "/v1/praetor/join-token/");

    /** The parameters that hold a key or another name, which may contain a UUID or an equals sign. */
    private static final Set<String> NAME_PARAMETERS = Set.of("name", "prefix", "source", "destination");

    private static final Pattern DOT_SEGMENT = Pattern.compile("(?i)(/|%2f)(\\.|%2e){2}");

    /** Hiding shorter tokens, such as {@code root} in development, would garble ordinary paths. */
    private static final int MIN_TOKEN_LENGTH = 16;

    /** Bounds the cost of a search that ignores case. */
    private static final int MAX_FOLDED_TOKEN_LENGTH = 64;

    private static final String QUERY_ROUTE = "/v1/query/";
    private static final int UUID_PREFIX = 9;

    private static final int MAX_ID_LENGTH = 256;

    private final String placeholder;

    /** @param placeholder replaces each secret */
    public PathSecrets(String placeholder) {
        this.placeholder = placeholder;
    }

    /**
     * Returns a path as it was sent or, if it may contain a secret, decoded and without the secret. An {@link #id} stays.
     *
     * @param token the secret of the request's token
     */
    public String path(String escapedPath, String cleanPath, String route, String token) {
        String hidden = hideToken(hide(cleanPath, route), token);
        // The path as sent can hold a secret in an escaped form, or in a segment that cleaning removed.
        boolean asSent = hidden.equals(cleanPath)
                && !hasDotSegment(escapedPath)
                && id(cleanPath, route).isEmpty();
        return asSent ? hideToken(escapedPath, token) : hidden;
    }

    private static boolean hasDotSegment(String escapedPath) {
        return (escapedPath.contains("..") || escapedPath.indexOf('%') >= 0)
                && DOT_SEGMENT.matcher(escapedPath).find();
    }

    /** Replaces the request's own token, in any letter case. */
    public String hideToken(String text, String token) {
        if (token.length() < MIN_TOKEN_LENGTH || token.length() > text.length()) {
            return text;
        }
        if (token.length() > MAX_FOLDED_TOKEN_LENGTH) {
            return text.replace(token, placeholder);
        }
        StringBuilder hidden = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            if (text.regionMatches(true, at, token, 0, token.length())) {
                hidden.append(placeholder);
                at += token.length();
            } else {
                hidden.append(text.charAt(at++));
            }
        }
        return hidden.toString();
    }

    /** Shortens the {@link #id} in a path, for callers that cannot look up whether it is a secret. */
    public String shortenId(String path, String route) {
        return ID_ROUTES.contains(route) ? shortenUuids(path) : path;
    }

    private String shortenUuids(String path) {
        return UUID.matcher(path).replaceAll(id -> id.group().substring(0, UUID_PREFIX) + placeholder);
    }

    /**
     * Replaces the secrets that can be recognized without a lookup.
     *
     * @param route the pattern of the matching route, or an empty string
     */
    String hide(String path, String route) {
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
        return route.equals(QUERY_ROUTE) ? shortenUuids(hidden) : hidden;
    }

    /** Returns a parameter's decoded value without its secrets. */
    public String parameter(String name, String value, String token) {
        // A client that joins parameters with the wrong separator sends "dc=a?token=b".
        boolean secret = NAME_PARAMETERS.contains(name)
                ? UUID.matcher(value).matches()
                        || TOKEN_PARAMETER.matcher(value).find()
                : UUID.matcher(value).find()
                        || (name.equals("filter")
                                ? TOKEN_PARAMETER.matcher(value).find()
                                : value.contains("="));
        return secret ? placeholder : hideToken(hideEncodedToken(value), token);
    }

    /** Returns a query string as it was sent, except for the values that contain a secret. */
    public String query(String query, String token) {
        StringJoiner hidden = new StringJoiner("&");
        for (String pair : RedactedUrl.query(query, placeholder).split("&", -1)) {
            int start = pair.indexOf('=') + 1;
            String value = new String(RequestTarget.unescapeLeniently(pair.substring(start)), UTF_8);
            boolean safe = parameter(pair.substring(0, Math.max(start - 1, 0)), value, token)
                    .equals(value);
            hidden.add(safe ? pair : pair.substring(0, start) + placeholder);
        }
        return hidden.toString();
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
