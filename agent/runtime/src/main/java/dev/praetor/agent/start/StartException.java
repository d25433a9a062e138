package dev.praetor.agent.start;

/** The agent cannot start. The message is Consul's text. */
public final class StartException extends Exception {

    private static final long serialVersionUID = 1;

    private final String advice;

    public StartException(String message) {
        this(message, "");
    }

    /** Creates an exception with advice for the user, which may be empty. */
    public StartException(String message, String advice) {
        super(message, null, false, false);
        this.advice = advice;
    }

    /** Returns hints for fixing the error, one per line, or an empty string. */
    public String advice() {
        return advice;
    }

    /** The message, never {@code null}. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
