package dev.praetor.spring;

import org.apache.commons.logging.LogFactory;
import org.springframework.core.NestedExceptionUtils;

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

    /** Describes a failure in the application's code by its type alone, because its message may quote a value. */
    static InvalidConfigException of(String subject, Throwable failure) {
        LogFactory.getLog(InvalidConfigException.class).debug(subject + " failed", failure);
        return new InvalidConfigException(subject + " failed with "
                + NestedExceptionUtils.getMostSpecificCause(failure).getClass().getName()
                + ". The log level DEBUG shows the details.");
    }

    /** Runs the application's code, and turns a failure into a rejection. */
    static void rejectOnFailure(String subject, Runnable code) {
        try {
            code.run();
        } catch (RuntimeException | LinkageError | AssertionError failure) {
            throw of(subject, failure);
        }
    }

    /** Returns this reason with another sentence, which must not contain a value. */
    InvalidConfigException followedBy(String sentence) {
        return new InvalidConfigException(getMessage() + " " + sentence, summary + " " + sentence);
    }

    /** Returns the reason in a form that may leave the process. */
    String summary() {
        return summary;
    }
}
