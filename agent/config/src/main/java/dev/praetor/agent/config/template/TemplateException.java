package dev.praetor.agent.config.template;

/** A template failed to parse or evaluate. The message matches Go's. */
public final class TemplateException extends Exception {

    private static final long serialVersionUID = 1L;

    TemplateException(String message) {
        super(message);
    }

    /** Returns the message, never {@code null}. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
