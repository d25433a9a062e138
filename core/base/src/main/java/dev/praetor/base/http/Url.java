package dev.praetor.base.http;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import java.net.MalformedURLException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL, parsed as Go parses it.
 *
 * @param scheme lowercase, or empty
 * @param userInfo the escaped {@code user:password}, or empty. It is secret, so {@link #toString} omits it
 * @param authority the host and port as written, without user info; may be empty
 * @param path escaped; may be empty
 * @param query including the question mark; may be empty
 */
public record Url(String scheme, String userInfo, String authority, String path, String query) {

    private static final String UNSAFE_CHARACTERS = "\"<>\\^`{|}";
    private static final Pattern ESCAPE = Pattern.compile("%([0-9a-fA-F]{2})");
    private static final Pattern PORT = Pattern.compile(":[0-9]{0,9}\\z");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /**
     * Parses an absolute or relative URL.
     *
     * @throws MalformedURLException with Go's message, minus any password, if the URL is invalid
     */
    public static Url parse(String text) throws MalformedURLException {
        try {
            return split(text);
        } catch (MalformedURLException malformed) {
            String redacted = redacted(text);
            if (redacted.equals(text)) {
                throw malformed;
            }
            // The reason may quote part of the password. Report what is wrong with the rest, if anything.
            split(redacted);
            throw parseError(redacted, "invalid userinfo; percent-encode special characters in the user and password");
        }
    }

    /** Masks everything that could be a user or password, even in a string that does not parse. */
    public static String redacted(String text) {
        int end = text.lastIndexOf('@');
        int slashes = text.indexOf("//");
        int start = slashes >= 0 && slashes < end && slashes == schemeLength(text) + 1 ? slashes + 2 : 0;
        return end < 0 ? text : text.substring(0, start) + "***" + text.substring(end);
    }

    private static Url split(String text) throws MalformedURLException {
        int fragment = text.indexOf('#');
        String withoutFragment = fragment < 0 ? text : text.substring(0, fragment);
        if (withoutFragment.chars().anyMatch(character -> character < ' ' || character == 0x7f)) {
            throw parseError(text, "net/url: invalid control character in URL");
        }
        if (withoutFragment.startsWith(":")) {
            throw parseError(text, "missing protocol scheme");
        }
        int colon = schemeLength(withoutFragment);
        String scheme = withoutFragment.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT);
        String rest = withoutFragment.substring(colon + 1);
        int queryStart = rest.indexOf('?');
        String query = queryStart < 0 ? "" : rest.substring(queryStart);
        rest = queryStart < 0 ? rest : rest.substring(0, queryStart);
        if (!rest.startsWith("//")) {
            if (scheme.isEmpty() && rest.split("/", 2)[0].contains(":")) {
                throw parseError(text, "first path segment in URL cannot contain colon");
            }
            return new Url(scheme, "", "", escapeUnsafe(text, rest), escapeUnsafe(query));
        }
        int slash = rest.indexOf('/', 2);
        String authority = slash < 0 ? rest.substring(2) : rest.substring(2, slash);
        int at = authority.lastIndexOf('@');
        String userInfo = escapeUnsafe(authority.substring(0, Math.max(0, at)));
        String host = authority.substring(at + 1);
        checkHost(text, host);
        return new Url(
                scheme,
                userInfo,
                host,
                slash < 0 ? "" : escapeUnsafe(text, rest.substring(slash)),
                escapeUnsafe(query));
    }

    /** The length of the scheme, or -1. */
    private static int schemeLength(String url) {
        for (int at = 0; at < url.length(); at++) {
            char character = url.charAt(at);
            boolean letter = character >= 'a' && character <= 'z' || character >= 'A' && character <= 'Z';
            if (character == ':') {
                return at;
            }
            if (!letter && (at == 0 || "0123456789+-.".indexOf(character) < 0)) {
                return -1;
            }
        }
        return -1;
    }

    private static void checkHost(String url, String host) throws MalformedURLException {
        for (int at = 0; at < host.length(); at++) {
            char character = host.charAt(at);
            boolean inBrackets = host.startsWith("[") && at < host.indexOf(']');
            if (character == ' ' || character == '%' && !inBrackets || UNSAFE_CHARACTERS.indexOf(character) >= 0) {
                throw parseError(
                        url, "invalid character " + GoQuote.quote(String.valueOf(character)) + " in host name");
            }
        }
        String port = host.substring(host.lastIndexOf(']') + 1);
        port = port.substring(Math.max(0, port.lastIndexOf(':')));
        if (port.startsWith(":") && !port.matches(":[0-9]{0,5}")) {
            throw parseError(url, "invalid port " + GoQuote.quote(port) + " after host");
        }
    }

    private static String escapeUnsafe(String url, String path) throws MalformedURLException {
        for (int at = path.indexOf('%'); at >= 0; at = path.indexOf('%', at + 1)) {
            String escape = path.substring(at, Math.min(path.length(), at + 3));
            if (!escape.matches("%[0-9a-fA-F]{2}")) {
                throw parseError(url, "invalid URL escape " + GoQuote.quote(escape));
            }
        }
        return escapeUnsafe(path);
    }

    /** Percent-encodes characters that are not allowed in a URL. */
    public static String escapeUnsafe(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            if (next <= ' ' || next == 0x7f || UNSAFE_CHARACTERS.indexOf(next) >= 0) {
                escaped.append('%').append(HEX.toHexDigits(next));
            } else {
                escaped.append((char) next);
            }
        }
        return escaped.toString();
    }

    private static MalformedURLException parseError(String url, String reason) {
        return new MalformedURLException("parse " + GoQuote.quote(url) + ": " + reason);
    }

    public boolean isSecure() {
        return scheme.equals("https");
    }

    /** Returns the request target: path and query. */
    public String requestTarget() {
        return (path.startsWith("/") ? path : "/" + path) + query;
    }

    /** The host without port and brackets; empty when there is none. */
    public String host() {
        // An IPv6 zone follows an escaped percent sign.
        return address().host().replace("%25", "%");
    }

    public int port() {
        String port = address().port();
        return port.isEmpty() ? isSecure() ? 443 : 80 : Integer.parseInt(port);
    }

    private GoHostPort address() {
        boolean hasPort = PORT.matcher(authority).find();
        try {
            return GoHostPort.split(hasPort ? authority : authority + ":");
        } catch (GoParseException invalid) {
            return new GoHostPort(authority, "");
        }
    }

    /** Returns this URL with a path appended and the query replaced. */
    public Url with(String suffix, String newQuery) {
        String base = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return new Url(scheme, userInfo, authority, base + suffix, newQuery);
    }

    /** The value of the {@code Authorization} header for {@link #userInfo} (RFC 7617). */
    String basicAuthorization() {
        String pair = userInfo.contains(":") ? userInfo : userInfo + ":";
        // One character per byte, so that escapes which are not UTF-8 survive.
        String decoded = ESCAPE.matcher(pair)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
        return "Basic " + Base64.getEncoder().encodeToString(decoded.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Whether scheme, host and port are the same (RFC 6454). */
    public boolean hasSameOrigin(Url other) {
        return scheme.equals(other.scheme) && host().equalsIgnoreCase(other.host()) && port() == other.port();
    }

    /**
     * Whether credentials for this URL may follow a redirect to the target: the host is the same, and TLS is not lost.
     * The port may differ, as in a redirect from HTTP to HTTPS.
     */
    public boolean sharesCredentialsWith(Url target) {
        return host().equalsIgnoreCase(target.host()) && (target.isSecure() || !isSecure());
    }

    /** Scheme, host and port, for messages. */
    public String origin() {
        return scheme + "://" + authority;
    }

    /** Resolves a reference against this URL (RFC 3986, section 5.2). User and password stay with their origin. */
    public Url resolve(Url reference) {
        if (!reference.scheme.isEmpty() || !reference.authority.isEmpty()) {
            Url target = new Url(
                    reference.scheme.isEmpty() ? scheme : reference.scheme,
                    reference.userInfo,
                    reference.authority,
                    withoutDotSegments(reference.path),
                    reference.query);
            return target.userInfo.isEmpty() && hasSameOrigin(target)
                    ? new Url(scheme, userInfo, target.authority, target.path, target.query)
                    : target;
        }
        if (reference.path.isEmpty()) {
            return new Url(scheme, userInfo, authority, path, reference.query.isEmpty() ? query : reference.query);
        }
        String directory = path.isEmpty() ? "/" : path.substring(0, path.lastIndexOf('/') + 1);
        String merged = reference.path.startsWith("/") ? reference.path : directory + reference.path;
        return new Url(scheme, userInfo, authority, withoutDotSegments(merged), reference.query);
    }

    private static String withoutDotSegments(String path) {
        if (!path.startsWith("/")) {
            return path;
        }
        List<String> segments = new ArrayList<>();
        boolean endsWithDots = false;
        for (String segment : path.substring(1).split("/", -1)) {
            endsWithDots = segment.equals(".") || segment.equals("..");
            if (!endsWithDots) {
                segments.add(segment);
            } else if (segment.equals("..") && !segments.isEmpty()) {
                segments.removeLast();
            }
        }
        if (endsWithDots) {
            segments.add("");
        }
        return "/" + String.join("/", segments);
    }

    /** Omits the user and password. */
    @Override
    public String toString() {
        String prefix = scheme.isEmpty() ? "" : scheme + ":";
        // Without "//", "user:password@host" parses as a scheme and a path.
        return authority.isEmpty() ? redacted(prefix + path + query) : prefix + "//" + authority + path + query;
    }
}
