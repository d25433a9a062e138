package dev.praetor.server.auth.method;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An HTTP response from an external server.
 *
 * @param status the code and reason phrase, such as {@code 404 Not Found}
 * @param headers the first value of each header, by lowercase name
 */
record WebResponse(int code, String status, Map<String, String> headers, byte[] body) {

    private static final int EXCERPT_BYTES = 1024;

    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** The start of the body, for error messages. */
    String excerpt() {
        return body.length <= EXCERPT_BYTES
                ? text()
                : new String(body, 0, EXCERPT_BYTES, StandardCharsets.UTF_8) + "...";
    }
}
