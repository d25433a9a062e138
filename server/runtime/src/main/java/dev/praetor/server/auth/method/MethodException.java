package dev.praetor.server.auth.method;

/** Rejects an auth method, a binding rule or a login. Uses Consul's message where there is one. */
public final class MethodException extends Exception {

    private static final long serialVersionUID = 1;

    public MethodException(String message) {
        super(message, null, false, false);
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
