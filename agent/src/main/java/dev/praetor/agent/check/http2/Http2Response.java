package dev.praetor.agent.check.http2;

import java.util.List;

/**
 * An HTTP/2 response.
 *
 * @param headers the headers and trailers
 */
public record Http2Response(List<Header> headers, byte[] body) {

    /** Returns the last value of a header, or an empty string if it is absent. */
    public String header(String name) {
        return headers.stream()
                .filter(header -> header.name().equals(name))
                .map(Header::value)
                .reduce("", (one, other) -> other);
    }
}
