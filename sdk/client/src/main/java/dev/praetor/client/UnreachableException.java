package dev.praetor.client;

/**
 * Thrown when no agent responds in time. Nothing was written.
 *
 * {@snippet lang = java :
 * String color;
 * try {
 *     color = client.keys().get("app/color").orElse("grey");
 * } catch (UnreachableException away) {
 *     color = "grey";
 * }
 * }
 *
 * <p>A watch throws this exception only before its first value. After that it keeps serving the last known value.
 */
public final class UnreachableException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * Creates an exception. Intended for the client itself and for test doubles.
     *
     * @param message the failure and how to resolve it
     */
    public UnreachableException(String message) {
        super(message, null);
    }
}
