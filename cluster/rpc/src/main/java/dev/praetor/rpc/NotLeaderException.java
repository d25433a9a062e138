package dev.praetor.rpc;

/** Thrown when this server is not the leader. The request had no effect and can be sent to the leader. */
public final class NotLeaderException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public NotLeaderException(String message) {
        super(message, null, false, false);
    }
}
