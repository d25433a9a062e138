package dev.praetor.rpc;

/**
 * Signals that the server responded with an error. The message is the error as received. The call does not need to be
 * retried.
 */
public final class RemoteException extends Exception {

    private static final long serialVersionUID = 1;

    public RemoteException(String message) {
        super(message);
    }
}
