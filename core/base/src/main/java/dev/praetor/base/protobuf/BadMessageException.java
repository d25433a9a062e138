package dev.praetor.base.protobuf;

/** Thrown when bytes are not valid protobuf or not the expected message. */
public final class BadMessageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public BadMessageException(String message) {
        super(message, null, false, false);
    }
}
