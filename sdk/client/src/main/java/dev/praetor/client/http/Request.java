package dev.praetor.client.http;

import java.nio.charset.StandardCharsets;

/**
 * An HTTP request, independent of the agent and the token.
 *
 * @param target the encoded path and query
 * @param body empty for reads
 */
public record Request(String method, String target, byte[] body) {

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
                value.isEmpty() ? parameter : parameter + "=" + encoded(value).replace("/", "%2F");
        return new Request(method, target + separator + assigned, body);
    }

    /** Percent-encodes a string for use in a path, keeping slashes. */
    public static String encoded(String text) {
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

    boolean isRead() {
        return method.equals("GET");
    }

    @Override
    public String toString() {
        return method + " " + target;
    }
}
