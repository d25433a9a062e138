package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An HTTP request to an external server.
 *
 * @param host the {@code Host} header, usually the URL's authority
 * @param headers additional headers; connection and framing headers are ignored
 */
record WebRequest(String method, Url url, String host, Map<String, List<String>> headers, String body) {

    private static final Set<String> MANAGED_HEADERS = Set.of(
            "host",
            "connection",
            "content-length",
            "accept-encoding",
            "expect",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    static WebRequest get(Url url, Map<String, List<String>> headers) {
        return new WebRequest("GET", url, url.authority(), headers, "");
    }

    static WebRequest post(Url url, Map<String, List<String>> headers, String body) {
        return new WebRequest("POST", url, url.authority(), headers, body);
    }

    /**
     * Encodes the request.
     *
     * @param resource the request target: the URL's path, or the whole URL for a proxy
     * @throws IOException with Go's message if a header is invalid
     */
    byte[] encode(String resource, Map<String, String> proxyHeaders) throws IOException {
        Map<String, List<String>> allHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        allHeaders.put("User-Agent", List.of("praetor"));
        if (!url.userInfo().isEmpty()) {
            allHeaders.put("Authorization", List.of(url.basicAuthorization()));
        }
        allHeaders.putAll(headers);
        proxyHeaders.forEach((name, value) -> allHeaders.put(name, List.of(value)));
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        StringBuilder head = new StringBuilder(method + " " + resource + " HTTP/1.1\r\nHost: " + host + "\r\n");
        if (content.length > 0 || !method.equals("GET")) {
            head.append("Content-Length: ").append(content.length).append("\r\n");
        }
        for (Map.Entry<String, List<String>> header : allHeaders.entrySet()) {
            append(head, header.getKey(), header.getValue());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(head.append("Connection: close\r\n\r\n").toString().getBytes(StandardCharsets.UTF_8));
        bytes.write(content);
        return bytes.toByteArray();
    }

    /** Returns the method and URL as in Go's errors. Never includes headers, the body or a password. */
    @Override
    public String toString() {
        return method.charAt(0) + method.substring(1).toLowerCase(Locale.ROOT) + " " + GoQuote.quote(url.toString());
    }

    private static void append(StringBuilder head, String name, List<String> values) throws IOException {
        if (name.isEmpty() || !name.chars().allMatch(WebRequest::isPartOfName)) {
            throw new IOException("net/http: invalid header field name " + GoQuote.quote(name));
        }
        if (MANAGED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
            return;
        }
        for (String value : values) {
            if (value.chars().anyMatch(character -> character < ' ' && character != '\t' || character == 0x7f)) {
                throw new IOException("net/http: invalid header field value for " + GoQuote.quote(name));
            }
            head.append(name).append(": ").append(value).append("\r\n");
        }
    }

    private static boolean isPartOfName(int character) {
        return character > ' ' && character < 0x7f && "()<>@,;:\\\"/[]?={}".indexOf(character) < 0;
    }
}
