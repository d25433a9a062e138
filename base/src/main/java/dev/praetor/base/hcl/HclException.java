package dev.praetor.base.hcl;

/**
 * Invalid HCL. The message is Consul's, with the line and column where Consul reports them. No part of the input may be
 * used.
 */
public final class HclException extends Exception {

    private static final long serialVersionUID = 1;

    private final int line;
    private final boolean overLimit;

    HclException(String message) {
        this(message, Position.UNKNOWN);
    }

    private HclException(String message, Position position) {
        this(message, position, false);
    }

    private HclException(String message, Position position, boolean overLimit) {
        super(message, null, false, false);
        this.line = position.line();
        this.overLimit = overLimit;
    }

    /** Prefixes the message with the position, as Consul does for HCL. */
    static HclException at(Position position, String message) {
        return new HclException("At " + position + ": " + message, position);
    }

    /** Like {@link #at}, for a limit that Consul does not have. */
    static HclException overLimit(Position position, String message) {
        return new HclException("At " + position + ": " + message, position, true);
    }

    static HclException tooLong(int maxBytes) {
        return new HclException("longer than " + maxBytes + " bytes", Position.UNKNOWN, true);
    }

    /** Returns a copy that names the enclosing construct. */
    HclException within(Position position, String context) {
        return new HclException("At " + position + ": " + context + text(), position, overLimit);
    }

    /** Appends the position, for JSON input, where Consul reports none. */
    static HclException withPositionSuffix(String message, Position position) {
        return new HclException(
                message + " (line " + position.line() + ", column " + position.column() + ")", position);
    }

    /** Returns a copy with advice appended to the message. */
    HclException withAdvice(String advice) {
        return new HclException(text() + advice, new Position(line, 0), overLimit);
    }

    /** Returns the 1-based line of the error, or 0 if unknown. */
    int line() {
        return line;
    }

    /** Returns whether the input exceeds a limit, and so may be valid in Consul. */
    public boolean isOverLimit() {
        return overLimit;
    }

    /** The message, never {@code null}. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
