package dev.praetor.check;

import dev.praetor.base.http.ResponseHead;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.ResponseReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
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
     * Reads a response from a connection that is not reused. A truncated or malformed body is not an error.
     *
     * @param headRequest whether the response has no body, regardless of its headers
     * @param tailBytes the number of body bytes to keep
     */
    static CheckHttpResponse read(InputStream in, boolean headRequest, int tailBytes) throws IOException {
        ResponseReader reader = new ResponseReader(new BufferedInputStream(in, 4096), ResponseLimits.DEFAULT);
        ResponseHead head = reader.readHead();
        Tail body = new Tail(tailBytes);
        try {
            if (!headRequest) {
                reader.readBody(head, body, Long.MAX_VALUE);
            }
        } catch (IOException ignored) {
            // As in Consul, report the status with the output read so far.
        }
        return new CheckHttpResponse(
                head.code(), head.status(), head.headers().get("location"), body.text(), Output.formatTail(body));
    }
}
