package dev.praetor.interop.fault.cluster;

import java.io.IOException;

/** Thrown when connecting fails, so the request cannot have taken effect. */
public final class NotSentException extends IOException {

    private static final long serialVersionUID = 1L;

    NotSentException(IOException cause) {
        super(cause);
    }
}
