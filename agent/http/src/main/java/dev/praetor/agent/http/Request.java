package dev.praetor.agent.http;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.DecodeBudget;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** An HTTP request, including its body. Immutable. */
public interface Request {

    String method();

    /** Returns the decoded path without the query. Invalid UTF-8 becomes U+FFFD. */
    String path();

    /**
     * Returns the decoded path after the route's prefix, as bytes because a key may be binary. Empty for an exact
     * route.
     */
    Bytes argument();

    /** Returns {@link #argument()} as a string. */
    String argumentText();

    /**
     * Returns {@link #argument()} as a string.
     *
     * @throws HttpError 400 with the given message if it is empty
     */
    default String requiredArgument(String missing) {
        String argument = argumentText();
        if (argument.isEmpty()) {
            throw new HttpError(400, missing);
        }
        return argument;
    }

    Parameters parameters();

    /** Returns the first value of a header. The name is case-insensitive. */
    @Nullable
    String header(String name);

    /** Returns the body, which is empty if there is none. Do not modify the array. */
    byte[] body();

    /**
     * Returns the body as a stream. On a streaming route, reads block until data arrives and fail if the client
     * disconnects. On other routes the body is already complete.
     */
    default InputStream bodyStream() {
        return new ByteArrayInputStream(body());
    }

    /**
     * Returns the declared or received body length. It exceeds {@code body().length} only if the body is over the
     * route's limit.
     */
    long bodyLength();

    /**
     * Returns a budget for decoding the body. The memory counts against the agent's request memory limit until the
     * response is ready.
     */
    DecodeBudget decodeBudget();

    /** Returns the client's address, or an unresolved {@code @} for a Unix socket. */
    InetSocketAddress remoteAddress();
}
