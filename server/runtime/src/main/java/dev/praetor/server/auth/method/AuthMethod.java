package dev.praetor.server.auth.method;

/**
 * An auth method that is ready for logins. It caches remote data such as keys, so reuse the instance while the method's
 * Config is unchanged. Thread-safe.
 */
public interface AuthMethod {

    /**
     * Verifies a credential. May block for tens of seconds while calling external servers.
     *
     * @throws MethodException with Consul's message (http-api.md row 2)
     */
    Identity login(String bearerToken) throws MethodException;

    /** The names that the selector and the {@code ${…}} of a binding rule may use, with empty values. */
    Identity emptyIdentity();
}
