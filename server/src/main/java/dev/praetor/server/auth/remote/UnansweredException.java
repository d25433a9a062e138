package dev.praetor.server.auth.remote;

/** No server could resolve a token. */
final class UnansweredException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnansweredException(String message) {
        super(message, null, false, false);
    }
}
