package dev.praetor.check;

import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseHead;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.http.WebRequest;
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
 */
record CheckHttpResponse(
        int code, String status, @Nullable String location, String body, String output, String prefix) {

    /**
     * Sends a request and reads the response. A truncated or malformed body is not an error.
     *
     * @param tailBytes the number of trailing body bytes to keep
     * @param prefixBytes the number of leading body bytes to keep
     */
    static CheckHttpResponse fetch(WebConnection connection, WebRequest request, int tailBytes, int prefixBytes)
            throws IOException {
        OpenResponse response = connection.send(request, ResponseLimits.DEFAULT);
        ResponseHead head = response.head();
        Tail body = new Tail(tailBytes);
        Prefix prefix = new Prefix(prefixBytes, body);
        try {
            if (!request.method().equals("HEAD")) {
                response.copyBody(prefix, Long.MAX_VALUE);
            }
        } catch (IOException ignored) {
            // As in Consul, report the status with the output read so far.
        }
        return new CheckHttpResponse(
                head.code(),
                head.status(),
                head.headers().get("location"),
                body.text(),
                Output.formatTail(body),
                prefix.text());
    }
}
