package dev.praetor.server.ca.provider;

/** A signer can no longer be used, but opening the provider again may give one that can. */
public final class StaleSignerException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public StaleSignerException(String message) {
        super(message, null, false, false);
    }
}
