package dev.praetor.client.http;

import dev.praetor.client.json.JsonText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request, independent of the agent and the token.
 *
 * @param target the encoded path and query
 * @param body empty for reads
 * @param events receives the body in chunks if the agent responds with server-sent events; null to not ask for them
 */
public record Request(
        String method, String target, byte[] body, @Nullable Consumer<byte[]> events) {

    private static final String KV = "/v1/kv/";
    private static final Pattern ENDPOINT =
            Pattern.compile("/v1/(?:(?:kv|query|config)(?![a-z-])|[a-z-]+(?:/[a-z-]+)?)");

    public Request(String method, String target, byte[] body) {
        this(method, target, body, null);
    }

    /** Returns a copy that asks for server-sent events. An agent without them returns a plain response. */
    public Request acceptingEvents(Consumer<byte[]> sink) {
        return new Request(method, target, body, sink);
    }

    public static Request get(String path) {
        return new Request("GET", path, new byte[0]);
    }

    public static Request put(String path, byte[] body) {
        return new Request("PUT", path, body);
    }

    /** Returns a PUT request with a UTF-8 body, usually JSON. */
    public static Request put(String path, String body) {
        return put(path, body.getBytes(StandardCharsets.UTF_8));
    }

    public static Request delete(String path) {
        return new Request("DELETE", path, new byte[0]);
    }

    /** Returns a copy with an added query parameter. An empty value adds only the name. */
    public Request with(String parameter, String value) {
        String separator = target.indexOf('?') < 0 ? "?" : "&";
        String assigned =
                value.isEmpty() ? parameter : parameter + "=" + encode(value).replace("/", "%2F");
        return new Request(method, target + separator + assigned, body, events);
    }

    /** Percent-encodes a string for use in a path, keeping slashes. */
    public static String encode(String text) {
        StringBuilder out = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (each >= '0' && each <= '9'
                    || each >= 'a' && each <= 'z'
                    || each >= 'A' && each <= 'Z'
                    || "/-._~".indexOf(each) >= 0) {
                out.append((char) each);
            } else {
                out.append(String.format("%%%02X", each & 0xff));
            }
        }
        return out.toString();
    }

    /** Returns a request with a JSON body. */
    public static Request json(String method, String path, Object tree) {
        return new Request(method, path, JsonText.write(tree).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Percent-encodes a name or ID that ends a path.
     *
     * @throws IllegalArgumentException if it is empty, which would address a different endpoint
     */
    public static String segment(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("The name or ID must not be empty.");
        }
        return encode(name);
    }

    /** Returns a copy with the datacenter and consistency parameters of another request. */
    public Request withRoutingOf(Request other) {
        Request routed = this;
        for (String parameter : other.parameters()) {
            if (parameter.equals("stale") || parameter.startsWith("dc=")) {
                routed = routed.with(parameter, "");
            }
        }
        return routed;
    }

    private List<String> parameters() {
        int query = target.indexOf('?');
        return query < 0 ? List.of() : List.of(target.substring(query + 1).split("&", -1));
    }

    /** Returns whether the query string contains a parameter. */
    public boolean has(String parameter) {
        return parameters().stream().anyMatch(each -> each.equals(parameter) || each.startsWith(parameter + "="));
    }

    /** Returns the path without names, IDs and parameters, such as {@code /v1/kv} or {@code /v1/health/service}. */
    String endpoint() {
        Matcher endpoint = ENDPOINT.matcher(target);
        return endpoint.lookingAt() ? endpoint.group() : "/";
    }

    /** Returns the key or prefix of a KV request. */
    public Optional<String> key() {
        return Optional.of(target.split("\\?", 2)[0])
                .filter(path -> path.startsWith(KV))
                .map(path ->
                        URLDecoder.decode(path.substring(KV.length()).replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    boolean isServedWithoutLeader() {
        return target.startsWith("/v1/agent/") || target.startsWith("/v1/event/") || has("stale");
    }

    public boolean isRead() {
        return method.equals("GET");
    }

    /** Hides a token in the query, and the ID of a token, which a caller may have confused with its secret. */
    @Override
    public String toString() {
        return method + " " + target.replaceAll("([?&]token=|/acl/token/(?!self))[^&?]*", "$1<hidden>");
    }
}
