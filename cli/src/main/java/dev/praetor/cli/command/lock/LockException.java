package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;

/** A lock operation failed. Messages match those of Consul's client. */
final class LockException extends Exception {

    private static final long serialVersionUID = 1;

    LockException(String message) {
        super(message, null, false, false);
    }

    interface Request<T> {
        T send() throws ClientException;
    }

    /** Sends a request, and reports its error as a failure to perform {@code action}. */
    static <T> T attempt(String action, Request<T> request) throws LockException {
        try {
            return request.send();
        } catch (ClientException e) {
            throw new LockException("failed to " + action + ": " + e.getMessage());
        }
    }
}
