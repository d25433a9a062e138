package dev.praetor.agent.config;

/** An invalid configuration, which prevents the agent from starting. The message matches Consul's. */
public final class ConfigException extends Exception {

    private static final long serialVersionUID = 1;

    private final String advice;

    public ConfigException(String message) {
        this(message, "");
    }

    /**
     * Creates an exception with advice for the user.
     *
     * @param advice how to fix the error; may be empty
     */
    public ConfigException(String message, String advice) {
        super(message, null, false, false);
        this.advice = advice;
    }

    /**
     * Returns hints for fixing the error, one per line, or an empty string. They are separate from the message because
     * scripts match Consul's messages.
     */
    public String advice() {
        return advice;
    }

    /** Returns the message, followed by any advice on its own line. */
    public String textWithAdvice() {
        return advice.isEmpty() ? text() : text() + "\n" + advice;
    }

    /** The message, never {@code null}. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
