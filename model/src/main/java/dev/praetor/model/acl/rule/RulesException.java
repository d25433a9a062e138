package dev.praetor.model.acl.rule;

/** Thrown for invalid policy rules. The message is Consul's. None of the rules take effect. */
public final class RulesException extends Exception {

    private static final long serialVersionUID = 1;

    RulesException(String message) {
        super(message, null, false, false);
    }

    /** The message, never {@code null}. */
    public String message() {
        return String.valueOf(getMessage());
    }
}
