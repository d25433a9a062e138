package dev.praetor.base.http;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.proxy.ProxyAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request.
 *
 * @param host the {@code Host} header, usually the URL's authority
 * @param headers sent in iteration order and with their case; connection and framing headers are ignored
 */
public record WebRequest(String method, Url url, String host, Map<String, List<String>> headers, byte[] body) {

    public static final int MAX_REDIRECTS = 10;

    private static final Set<String> MANAGED_HEADERS =
            Set.of("host", "connection", "content-length", "transfer-encoding");
    private static final Set<String> HTTP1_HEADERS = Set.of("keep-alive", "proxy-connection", "upgrade");
    private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

    public static WebRequest of(String method, Url url, Map<String, List<String>> headers, String body) {
        return new WebRequest(method, url, url.authority(), headers, body.getBytes(StandardCharsets.UTF_8));
    }

    public static WebRequest get(Url url, Map<String, List<String>> headers) {
        return of("GET", url, headers, "");
    }

    public static WebRequest post(Url url, Map<String, List<String>> headers, String body) {
        return of("POST", url, headers, body);
    }

    public WebRequest withHeaders(Map<String, List<String>> replacement) {
        return new WebRequest(method, url, host, replacement, body);
    }

    public static boolean isRedirect(int code) {
        return code == 301 || code == 302 || code == 303 || code == 307 || code == 308;
    }

    /**
     * Returns the request that follows a redirect. Except for 307 and 308, the body is dropped and methods other than
     * HEAD become GET. All headers are kept, so the caller must keep credentials from reaching another host.
     */
    public WebRequest redirected(int code, Url target) {
        boolean keepsBody = code == 307 || code == 308;
        return new WebRequest(
                keepsBody || method.equals("HEAD") ? method : "GET",
                target,
                target.hasSameOrigin(url) ? host : target.authority(),
                headers,
                keepsBody ? body : new byte[0]);
    }

    /**
     * Encodes the request line and headers.
     *
     * @param proxy the proxy that forwards the request, or null for a direct connection or a tunnel
     * @param last whether the server should close the connection after its response
     */
    byte[] encodeHead(@Nullable ProxyAddress proxy, boolean chunked, boolean last) {
        StringBuilder head = new StringBuilder(256);
        head.append(oneLine(method)).append(' ').append(proxy == null ? "" : url.origin());
        head.append(oneLine(url.requestTarget())).append(" HTTP/1.1\r\n");
        append(head, "Host", host);
        if (chunked) {
            append(head, "Transfer-Encoding", "chunked");
        }
        forEachHeader(proxy, chunked, (name, value) -> append(head, name, value));
        return head.append(last ? "Connection: close\r\n\r\n" : "\r\n")
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the pseudo-headers and headers for HTTP/2 (RFC 9113 section 8.2). */
    public List<Map.Entry<String, String>> http2Headers() {
        List<Map.Entry<String, String>> all = new ArrayList<>(List.of(
                Map.entry(":method", oneLine(method)),
                Map.entry(":scheme", url.scheme()),
                Map.entry(":authority", oneLine(host)),
                Map.entry(":path", oneLine(url.requestTarget()))));
        forEachHeader(null, false, (name, value) -> {
            String lowercase = oneLine(name).toLowerCase(Locale.ROOT);
            if (!HTTP1_HEADERS.contains(lowercase) && !lowercase.startsWith(":")) {
                all.add(Map.entry(lowercase, oneLine(value).strip()));
            }
        });
        return all;
    }

    private void forEachHeader(@Nullable ProxyAddress proxy, boolean chunked, BiConsumer<String, String> sink) {
        if (!chunked && (body.length > 0 || METHODS_WITH_BODY.contains(method))) {
            sink.accept("Content-Length", Integer.toString(body.length));
        }
        addDefault(sink, "User-Agent", "praetor");
        addDefault(sink, "Authorization", url.userInfo().isEmpty() ? "" : url.basicAuthorization());
        addDefault(sink, "Proxy-Authorization", proxy == null ? "" : proxy.authorization());
        headers.forEach((name, values) -> {
            if (!MANAGED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> sink.accept(name, value));
            }
        });
    }

    private void addDefault(BiConsumer<String, String> sink, String name, String value) {
        if (!value.isEmpty() && headers.keySet().stream().noneMatch(name::equalsIgnoreCase)) {
            sink.accept(name, value);
        }
    }

    private static void append(StringBuilder head, String name, String value) {
        head.append(oneLine(name)).append(": ").append(oneLine(value)).append("\r\n");
    }

    /** Replaces line breaks to prevent header injection. */
    private static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /** Returns the start of Go's error for a request, such as {@code Get "http://host/"}. */
    public static String describe(String method, String url) {
        return method.substring(0, 1).toUpperCase(Locale.ROOT)
                + method.substring(1).toLowerCase(Locale.ROOT) + " " + GoQuote.quote(url);
    }

    /** Never includes headers, the body or a password. */
    @Override
    public String toString() {
        return describe(method, url.toString());
    }
}
