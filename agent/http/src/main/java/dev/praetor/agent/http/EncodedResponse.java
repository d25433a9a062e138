package dev.praetor.agent.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A response that is ready to be written, already indented and compressed if the client asked for that.
 *
 * @param scope selects the headers that the server adds
 * @param body the bytes to send; shared, must not be modified
 * @param stream streams the body instead of {@code body}; {@code null} if the response is not streamed
 */
record EncodedResponse(
        int status,
        @Nullable String contentType,
        List<Response.Header> headers,
        byte[] body,
        boolean compressed,
        Scope scope,
        @Nullable Streaming stream) {

    EncodedResponse(
            int status,
            @Nullable String contentType,
            List<Response.Header> headers,
            byte[] body,
            boolean compressed,
            Scope scope) {
        this(status, contentType, headers, body, compressed, scope, null);
    }

    /** Which headers the server adds. */
    enum Scope {
        /** For registered endpoints: Vary, the default ACL policy and the configured headers. */
        ENDPOINT,
        /** For paths outside the API: only the configured headers. */
        OUTSIDE,
        /** For redirects and malformed requests: none. */
        BARE
    }

    static EncodedResponse of(Response response, Scope scope) {
        return new EncodedResponse(
                response.status(),
                response.contentType(),
                response.headers(),
                response.body().bytes(),
                false,
                scope,
                response.stream());
    }
}
