package dev.praetor.grpc.http2;

import java.util.Map;

/**
 * A complete HTTP/2 response.
 *
 * @param headers the last value of each header and trailer, including {@code :status}
 */
public record Http2Response(Map<String, String> headers, byte[] body) {

    /** Returns the value of a header, or an empty string if it is absent. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }
}
