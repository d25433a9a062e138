package dev.praetor.client;

/**
 * Thrown when the cluster rejects a request: a permission is missing, a transaction condition failed, or the request is
 * invalid. Also thrown for an unknown datacenter and for TLS settings that do not match the agent. Retrying does not
 * help. Nothing was written.
 *
 * {@snippet lang = java :
 * try {
 *     client.transaction().unchanged(seen).delete("app/color").commit();
 * } catch (RefusedException refused) {
 *     System.err.println(refused.getMessage()); // names each condition that does not hold
 * }
 * }
 */
public final class RefusedException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * Creates an exception. Intended for the client itself and for test doubles.
     *
     * @param message the failure and how to resolve it
     */
    public RefusedException(String message) {
        super(message, null);
    }
}
