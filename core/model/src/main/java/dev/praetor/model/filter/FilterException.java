package dev.praetor.model.filter;

/**
 * Thrown for an invalid filter expression, which is a client error. The message is Consul's. Most endpoints prepend
 * {@link #PREFIX} (http-api.md section 1.2).
 */
public final class FilterException extends RuntimeException {

    public static final String PREFIX = "Failed to create boolean expression evaluator: ";

    private static final long serialVersionUID = 1;

    private final boolean syntax;

    private FilterException(String message, boolean syntax) {
        super(message, null, false, false);
        this.syntax = syntax;
    }

    static FilterException syntax(String message) {
        return new FilterException(message, true);
    }

    static FilterException semantic(String message) {
        return new FilterException(message, false);
    }

    /** Returns whether this is a syntax error, as opposed to a mismatch with the record type. */
    public boolean isSyntax() {
        return syntax;
    }

    public String message() {
        return String.valueOf(getMessage());
    }
}
