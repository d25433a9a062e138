package dev.praetor.model.acl.rule;

/** Thrown for invalid policy rules. The message is Consul's. None of the rules take effect. */
public final class RulesException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean overLimit;

    RulesException(String message) {
        this(message, false);
    }

    RulesException(String message, boolean overLimit) {
        super(message, null, false, false);
        this.overLimit = overLimit;
    }

    /** Returns whether stored rules exceed a limit of the parser, and so may be valid in Consul. */
    public boolean isOverLimit() {
        return overLimit;
    }

    /** The message, never {@code null}. */
    public String message() {
        return String.valueOf(getMessage());
    }
}
