package dev.praetor.base.hcl;

import dev.praetor.base.text.TextPosition;
import dev.praetor.base.text.TextProblem;

/**
 * Invalid HCL. The message is Consul's, with the line and column where Consul reports them. No part of the input may be
 * used.
 */
public final class HclException extends Exception {

    private static final long serialVersionUID = 1;

    private final int line;
    private final boolean overLimit;
    private final transient TextProblem problem;

    HclException(String message) {
        this(message, Position.UNKNOWN, message, false);
    }

    private HclException(String message, Position position, String detail, boolean overLimit) {
        this(message, position, problem(position, detail), overLimit);
    }

    private HclException(String message, Position position, TextProblem problem, boolean overLimit) {
        super(message, null, false, false);
        this.line = position.line();
        this.overLimit = overLimit;
        this.problem = problem;
    }

    private static TextProblem problem(Position position, String detail) {
        return new TextProblem(new TextPosition(Math.max(1, position.line()), Math.max(1, position.column())), detail);
    }

    /** Consul's form of a lexical error in JSON input. */
    static HclException inJson(Input.LexicalError error) {
        return new HclException(
                error.position() + ": " + error.message(),
                Position.UNKNOWN,
                problem(error.position(), error.message()),
                false);
    }

    /** Prefixes the message with the position, as Consul does for HCL. */
    static HclException at(Position position, String message) {
        return new HclException("At " + position + ": " + message, position, message, false);
    }

    /** Like {@link #at}, for a limit that Consul does not have. */
    static HclException overLimit(Position position, String message) {
        return new HclException("At " + position + ": " + message, position, message, true);
    }

    static HclException tooLong(int maxBytes) {
        String message = "longer than " + maxBytes + " bytes";
        return new HclException(message, Position.UNKNOWN, message, true);
    }

    /** Returns a copy that names the enclosing construct. */
    HclException within(Position position, String context) {
        return new HclException("At " + position + ": " + context + text(), position, problem, overLimit);
    }

    /** Appends the position, for JSON input, where Consul reports none. */
    static HclException withPositionSuffix(String message, Position position) {
        return new HclException(
                message + " (line " + position.line() + ", column " + position.column() + ")",
                position,
                message,
                false);
    }

    /** Returns a copy with advice appended to the message. */
    HclException withAdvice(String advice) {
        return new HclException(text() + advice, new Position(line, 0), problem, overLimit);
    }

    /** Returns the innermost error, without enclosing constructs or advice. */
    TextProblem problem() {
        return problem;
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
