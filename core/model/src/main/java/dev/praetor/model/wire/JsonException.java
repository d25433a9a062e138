package dev.praetor.model.wire;

/** Thrown for invalid JSON input, with Go's message. */
public final class JsonException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public JsonException(String message) {
        super(message, null, false, false);
    }
}
