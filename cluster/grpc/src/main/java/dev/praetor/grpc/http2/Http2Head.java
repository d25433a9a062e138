package dev.praetor.grpc.http2;

import org.jspecify.annotations.Nullable;

/**
 * The headers of an HTTP/2 response that a health check needs.
 *
 * @param status the code and its usual reason phrase, which HTTP/2 does not send, such as {@code 404 Not Found}
 * @param location the redirect target, or {@code null}
 * @param hasLength whether the response declared the length of its body
 * @param ended whether the stream ended
 */
public record Http2Head(int code, String status, @Nullable String location, boolean hasLength, boolean ended) {}
