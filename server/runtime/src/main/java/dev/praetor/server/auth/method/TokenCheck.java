package dev.praetor.server.auth.method;

/** A token verification strategy of the {@code jwt} auth method. Thread-safe. */
interface TokenCheck {

    /**
     * Verifies a token and returns its claims. May block.
     *
     * @param now Unix time in milliseconds
     * @throws MethodException with Consul's message if the token is invalid
     */
    Claims verify(String token, long now) throws MethodException;
}
