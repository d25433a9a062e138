package dev.praetor.base.go;

/** A string could not be parsed. The message is Go's. */
public final class GoParseException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public GoParseException(String message) {
        super(message, null, false, false);
    }
}
