package dev.praetor.client;

/**
 * Thrown when the outcome of a write is unknown because the response was lost. The write may have been applied, or may
 * be applied later. Read the key before retrying.
 *
 * {@snippet lang = java :
 * try {
 *     client.keys().replace(seen, 8);
 * } catch (UncertainException lost) {
 *     int now = client.keys().get(seen.key()).orElseThrow();
 *     System.out.println(now == 8 ? "it was done" : "it was not done yet");
 * }
 * }
 *
 * <p>Unconditional puts and deletes throw this only after two attempts, or when the response does not come from an
 * agent.
 */
public final class UncertainException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * Creates an exception. Intended for the client itself and for test doubles.
     *
     * @param message the failure and how to resolve it
     */
    public UncertainException(String message) {
        super(message, null);
    }
}
