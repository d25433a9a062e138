package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;

/** A lock operation failed. Messages match those of Consul's client. */
final class LockException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean temporary;
    private final int status;

    LockException(String message) {
        super(message, null, false, false);
        temporary = false;
        status = 0;
    }

    LockException(String prefix, ClientException failure) {
        this(prefix, failure, "");
    }

    LockException(String prefix, ClientException failure, String advice) {
        super(prefix + failure.getMessage() + advice, null, false, false);
        temporary = failure.status() == 0 || failure.status() == 429 || failure.status() >= 500;
        status = failure.status();
    }

    /** Returns the HTTP status of the failed request, or 0 if there is none. */
    int status() {
        return status;
    }

    /** Returns whether the agent or the servers were unavailable. */
    boolean isTemporary() {
        return temporary;
    }

    interface Request<T> {
        T send() throws ClientException;
    }

    /** Sends a request, and reports its error as a failure to perform {@code action}. */
    static <T> T attempt(String action, Request<T> request) throws LockException {
        try {
            return request.send();
        } catch (ClientException e) {
            throw new LockException("failed to " + action + ": ", e);
        }
    }
}
