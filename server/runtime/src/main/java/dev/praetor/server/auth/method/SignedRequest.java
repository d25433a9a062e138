package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An AWS request that a client signed for this server to send.
 *
 * @param url the signed host, path and query; the signer does not choose the actual endpoint
 * @param headers by case-insensitive name
 */
record SignedRequest(Url url, Map<String, List<String>> headers, String body) {

    /**
     * Parses headers from a JSON object of string lists.
     *
     * @throws MethodException with Go's message if the JSON has another shape
     */
    static Map<String, List<String>> headers(String json) throws MethodException {
        JsonObject actual = JsonObject.parse(json.getBytes(StandardCharsets.UTF_8), "http.Header");
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Map.Entry<String, @Nullable Object> header : actual.members().entrySet()) {
            headers.computeIfAbsent(header.getKey(), name -> new ArrayList<>()).addAll(strings(header.getValue()));
        }
        return headers;
    }

    private static List<String> strings(@Nullable Object value) throws MethodException {
        if (!(value instanceof List<?> list)) {
            throw JsonObject.wrongType(value, "value of type []string");
        }
        List<String> strings = new ArrayList<>();
        for (Object each : list) {
            if (!(each instanceof String text)) {
                throw JsonObject.wrongType(each, "value of type string");
            }
            strings.add(text);
        }
        return strings;
    }

    /**
     * @throws MethodException with Consul's message unless the header has exactly one value
     */
    String onlyHeader(String name) throws MethodException {
        List<String> values = headers.getOrDefault(name, List.of());
        if (values.isEmpty()) {
            throw new MethodException("missing header " + GoQuote.quote(name));
        }
        if (values.size() > 1) {
            throw new MethodException("invalid value for header " + GoQuote.quote(name) + " (expected 1 item)");
        }
        return values.getFirst();
    }

    /**
     * Checks that a header has the expected value and is signed, so that a request meant for another server cannot be
     * replayed here.
     *
     * @throws MethodException with Consul's message
     */
    void checkSignedHeader(String name, String expected) throws MethodException {
        String actual = String.join(",", headers.getOrDefault(name, List.of()));
        if (actual.isEmpty()) {
            throw new MethodException("missing header " + GoQuote.quote(name));
        }
        if (!actual.equals(expected)) {
            throw new MethodException("expected " + GoQuote.quote(expected) + " but got " + GoQuote.quote(actual));
        }
        if (!headers.containsKey("Authorization")) {
            throw new MethodException("missing Authorization header");
        }
        String authorization = String.join(",", headers.getOrDefault("Authorization", List.of()));
        String prefix = "SignedHeaders=";
        int at = authorization.lastIndexOf(prefix);
        if (at < 0) {
            throw new MethodException("server id header wasn't signed");
        }
        String signed = authorization.substring(at + prefix.length()).split(",", 2)[0];
        if (!List.of(signed.split(";")).contains(name.toLowerCase(Locale.ROOT))) {
            throw new MethodException("header wasn't signed");
        }
    }

    /** Returns the request to send. The signed host appears only in the {@code Host} header. */
    WebRequest to(Url endpoint) {
        return new WebRequest(
                "POST",
                endpoint.with(url.path(), url.query()),
                url.authority(),
                headers,
                body.getBytes(StandardCharsets.UTF_8));
    }
}
