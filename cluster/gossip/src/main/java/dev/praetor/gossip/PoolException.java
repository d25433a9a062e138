package dev.praetor.gossip;

/** Thrown when a pool operation fails. The message is shown to the user and matches serf's. */
public final class PoolException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public PoolException(String message) {
        super(message, null, false, false);
    }
}
