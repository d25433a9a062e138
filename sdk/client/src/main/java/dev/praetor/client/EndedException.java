package dev.praetor.client;

/**
 * Thrown when a call does not complete because its thread was interrupted or the client was closed.
 *
 * {@snippet lang = java :
 * Watch<Optional<String>> color = client.keys().watch("app/color");
 * color.close();
 * try {
 *     color.current();
 * } catch (EndedException closed) {
 *     System.err.println(closed.getMessage());
 * }
 * }
 *
 * <p>The thread's interrupt status stays set. An interrupted write may have been applied.
 */
public final class EndedException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * Creates an exception. Intended for the client itself and for test doubles.
     *
     * @param message the failure and how to resolve it
     */
    public EndedException(String message) {
        super(message, null);
    }
}
