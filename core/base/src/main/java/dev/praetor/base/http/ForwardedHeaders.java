package dev.praetor.base.http;

import dev.praetor.base.go.GoQuote;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks headers that come from a configuration or another party. */
public final class ForwardedHeaders {

    /** Headers that would change how the request or the response is transferred. */
    private static final Set<String> RESERVED = Set.of(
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

    private ForwardedHeaders() {}

    /**
     * Returns the headers without the reserved ones.
     *
     * @throws IOException with Go's message if a header is invalid
     */
    public static Map<String, List<String>> filter(Map<String, List<String>> headers) throws IOException {
        Map<String, List<String>> allowed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        allowed.putAll(headers);
        RESERVED.forEach(allowed::remove);
        for (Map.Entry<String, List<String>> header : allowed.entrySet()) {
            requireValid(header.getKey(), String.join(",", header.getValue()));
        }
        return allowed;
    }

    public static void requireValid(String name, String value) throws IOException {
        if (name.isEmpty() || !name.chars().allMatch(ForwardedHeaders::isPartOfName)) {
            throw new IOException("net/http: invalid header field name " + GoQuote.quote(name));
        }
        if (value.chars().anyMatch(character -> character < ' ' && character != '\t' || character == 0x7f)) {
            throw new IOException("net/http: invalid header field value for " + GoQuote.quote(name));
        }
    }

    private static boolean isPartOfName(int character) {
        return character > ' ' && character < 0x7f && "()<>@,;:\\\"/[]?={}".indexOf(character) < 0;
    }
}
