package dev.praetor.check;

import dev.praetor.base.socket.HostPort;
import dev.praetor.base.text.RedactedUrl;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The parsed URL of an HTTP check.
 *
 * @param authority the host and port as written, for the Host header
 * @param resource the escaped path and query
 * @param userInfo the decoded {@code user:password}, or {@code null} if absent
 */
record HttpTarget(
        boolean secure,
        HostPort address,
        String authority,
        String resource,
        @Nullable String userInfo) {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /**
     * @throws IOException with Go's error message if the URL is invalid or unsupported
     */
    static HttpTarget of(String url) throws IOException {
        URI uri = parse(url);
        String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new IOException("unsupported protocol scheme \"" + scheme + "\"");
        }
        String authority = uri.getRawAuthority();
        if (authority == null) {
            throw new IOException("http: no Host in request URL");
        }
        String hostPort = authority.substring(authority.lastIndexOf('@') + 1);
        boolean secure = scheme.equals("https");
        String path = uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        String resource = uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery();
        return new HttpTarget(secure, address(hostPort, secure), hostPort, resource, uri.getUserInfo());
    }

    private static URI parse(String url) throws IOException {
        try {
            return new URI(escape(url));
        } catch (URISyntaxException cause) {
            throw new IOException("parse \"" + RedactedUrl.of(url) + "\": " + cause.getReason(), cause);
        }
    }

    /** Percent-encodes characters that are illegal in a URL, as Go does. */
    static String escape(String url) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < url.length(); i++) {
            char character = url.charAt(i);
            if (character <= ' ' || "\"<>\\^`{|}".indexOf(character) >= 0) {
                text.append(String.format(Locale.ROOT, "%%%02X", (int) character));
            } else {
                text.append(character);
            }
        }
        return text.toString();
    }

    private static HostPort address(String hostPort, boolean secure) throws IOException {
        boolean hasPort = hostPort.lastIndexOf(':') > hostPort.lastIndexOf(']');
        return HostPort.parse(hasPort ? hostPort : hostPort + ":" + (secure ? HTTPS_PORT : HTTP_PORT));
    }

    /** Resolves a redirect location against the request URL. */
    static String resolve(String url, String location) throws IOException {
        return parse(url).resolve(parse(location)).toString();
    }
}
