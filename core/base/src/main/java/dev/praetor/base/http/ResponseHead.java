package dev.praetor.base.http;

import java.util.List;
import java.util.Map;

/**
 * The status line and headers of a response.
 *
 * @param status the code and reason phrase as received, such as {@code 404 Not Found}
 * @param headers the first value of each header, by lowercase name
 * @param repeated the later values of headers that occur more than once
 */
public record ResponseHead(
        int code, String status, Map<String, String> headers, List<Map.Entry<String, String>> repeated) {

    /** Returns the reason phrase, which may be empty. */
    public String reason() {
        return status.substring(3).strip();
    }

    /** Returns whether the body uses the chunked transfer coding, which must be the last one listed. */
    public boolean isChunked() {
        String codings = headers.getOrDefault("transfer-encoding", "");
        return codings.substring(codings.lastIndexOf(',') + 1).strip().equalsIgnoreCase("chunked");
    }
}
