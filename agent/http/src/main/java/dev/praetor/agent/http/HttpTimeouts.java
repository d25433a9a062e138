package dev.praetor.agent.http;

import java.time.Duration;

/**
 * The time limits of an HTTP connection. A duration that is not positive means no limit.
 *
 * @param readHeader for receiving a request's headers
 * @param read for receiving a whole request
 * @param write from the end of the request's headers to the end of the response, including a blocking query's wait
 * @param idle between two requests
 */
public record HttpTimeouts(Duration readHeader, Duration read, Duration write, Duration idle) {

    public static final HttpTimeouts NONE =
            new HttpTimeouts(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);
}
