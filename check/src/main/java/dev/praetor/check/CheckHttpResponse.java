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
 */
record CheckHttpResponse(int code, String status, @Nullable String location, String body, String output) {

    /**
     * Sends a request and reads the response. A truncated or malformed body is not an error.
     *
     * @param tailBytes the number of body bytes to keep
     */
    static CheckHttpResponse fetch(WebConnection connection, WebRequest request, int tailBytes) throws IOException {
        OpenResponse response = connection.send(request, ResponseLimits.DEFAULT);
        ResponseHead head = response.head();
        Tail body = new Tail(tailBytes);
        try {
            if (!request.method().equals("HEAD")) {
                response.copyBody(body, Long.MAX_VALUE);
            }
        } catch (IOException ignored) {
            // As in Consul, report the status with the output read so far.
        }
        return new CheckHttpResponse(
                head.code(), head.status(), head.headers().get("location"), body.text(), Output.formatTail(body));
    }
}
