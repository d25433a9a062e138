package dev.praetor.spring;

/** The imported keys cannot be used. The message names the key or property but not its value, which may be a secret. */
final class InvalidConfigException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String summary;

    InvalidConfigException(String message) {
        this(message, message);
    }

    /** @param summary the message without text from the application's own code, which may quote a value */
    InvalidConfigException(String message, String summary) {
        super(message);
        this.summary = summary;
    }

    /** Returns the reason in a form that may leave the process. */
    String summary() {
        return summary;
    }
}
