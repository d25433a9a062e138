package dev.praetor.server.auth.method;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * What another server answered.
 *
 * @param status code and words: {@code 404 Not Found}
 * @param headers by name in lower case; of equal ones the first
 */
record Answer(int code, String status, Map<String, String> headers, byte[] body) {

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
