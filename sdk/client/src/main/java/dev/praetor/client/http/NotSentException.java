package dev.praetor.client.http;

import java.io.IOException;

/** A failure before the first byte of a request was sent, so the request is safe to send elsewhere. */
final class NotSentException extends IOException {

    private static final long serialVersionUID = 1;

    NotSentException(Exception cause) {
        super(Failures.describe(cause), cause);
    }
}
