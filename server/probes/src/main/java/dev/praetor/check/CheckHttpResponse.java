package dev.praetor.check;

import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseHead;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.http.WebRequest;
import dev.praetor.grpc.http2.BlockingClient;
import dev.praetor.grpc.http2.Http2Head;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The response to an HTTP check.
 *
 * @param status the status code and reason phrase as received
 * @param location the redirect target, or {@code null}
 * @param body the tail of the body
 * @param output the same tail, preceded by a line with the total size if it was truncated
 * @param prefix the start of the body
 * @param cutShort whether the body is shorter than its declared length, or stalled before its end marker
 */
record CheckHttpResponse(
        int code,
        String status,
        @Nullable String location,
        String body,
        String output,
        String prefix,
        boolean cutShort) {

    static final int MAX_LINE_BYTES = 32 * 1024;

    /** A server runs many probes at once, so they keep only the essential headers. */
    private static final ResponseLimits LIMITS = new ResponseLimits(MAX_LINE_BYTES, 0, ResponseLimits.MAX_HEAD_BYTES);

    /**
     * Sends a request and reads the response. A truncated or malformed body is not an error.
     *
     * @param tailBytes the number of trailing body bytes to keep
     * @param prefixBytes the number of leading body bytes to keep
     */
    static CheckHttpResponse fetch(WebConnection connection, WebRequest request, int tailBytes, int prefixBytes)
            throws IOException {
        Tail body = new Tail(tailBytes);
        Prefix prefix = new Prefix(prefixBytes, body);
        WebConnection.Streams http2 = connection.http2();
        if (http2 != null) {
            try (BlockingClient client = BlockingClient.forWebServer()) {
                Http2Head head = client.fetch(
                        request.http2Headers(),
                        request.body(),
                        data -> prefix.write(data, 0, data.length),
                        http2.in(),
                        http2.out());
                return of(
                        head.code(),
                        head.status(),
                        head.location(),
                        body,
                        prefix,
                        !head.ended() && (head.hasLength() || prefix.hasStalled()));
            }
        }
        OpenResponse response = connection.send(request, LIMITS);
        ResponseHead head = response.head();
        boolean cutShort = false;
        try {
            if (!request.method().equals("HEAD")) {
                response.copyBody(prefix, Long.MAX_VALUE);
            }
        } catch (IOException ignored) {
            // As in Consul, report the status with the output read so far.
            cutShort = head.isChunked() ? prefix.hasStalled() : head.headers().containsKey("content-length");
        }
        return of(head.code(), head.status(), head.headers().get("location"), body, prefix, cutShort);
    }

    private static CheckHttpResponse of(
            int code, String status, @Nullable String location, Tail body, Prefix prefix, boolean cutShort) {
        return new CheckHttpResponse(
                code, status, location, body.text(), Output.formatTail(body), prefix.text(), cutShort);
    }
}
