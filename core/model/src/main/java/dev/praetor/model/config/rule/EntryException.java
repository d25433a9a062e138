package dev.praetor.model.config.rule;

/** Thrown for an invalid config entry, with Consul's message. */
public final class EntryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public EntryException(String message) {
        super(message, null, false, false);
    }

    public String message() {
        return String.valueOf(getMessage());
    }
}
