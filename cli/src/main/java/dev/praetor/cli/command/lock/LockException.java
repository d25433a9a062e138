package dev.praetor.cli.command.lock;

/** A lock operation failed. Messages match those of Consul's client. */
final class LockException extends Exception {

    private static final long serialVersionUID = 1;

    LockException(String message) {
        super(message, null, false, false);
    }
}
