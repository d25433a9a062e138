package dev.praetor.server.auth.remote;

/** No server could resolve a token. */
final class AclUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AclUnavailableException(String message) {
        super(message, null, false, false);
    }
}
