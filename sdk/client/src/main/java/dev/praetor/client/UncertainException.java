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
 * <p>Any write can throw this, including an unconditional put or delete. The client does not resend it, because the
 * first copy could still be applied after a newer write. The next call starts with another address.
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
