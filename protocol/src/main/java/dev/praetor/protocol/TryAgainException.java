package dev.praetor.protocol;

/**
 * An RPC failed without side effects and can be retried. Clients see the message if there is no time left for another
 * attempt.
 */
public final class TryAgainException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public TryAgainException(String message) {
        super(message, null, false, false);
    }
}
