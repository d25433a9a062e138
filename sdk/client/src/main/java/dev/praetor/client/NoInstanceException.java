package dev.praetor.client;

/**
 * Thrown when a balancer knows no healthy instance of its service.
 *
 * {@snippet lang = java :
 * Balancer orders = client.services().balancer("orders", Balancing.RANDOM);
 * try {
 *     System.out.println(orders.next().host());
 * } catch (NoInstanceException none) {
 *     System.err.println(none.getMessage());
 * }
 * }
 *
 * <p>Use {@link Balancer#orElse} to supply fallback instances instead.
 */
public final class NoInstanceException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * Creates an exception. Intended for the client itself and for test doubles.
     *
     * @param message the failure and how to resolve it
     */
    public NoInstanceException(String message) {
        super(message, null);
    }
}
