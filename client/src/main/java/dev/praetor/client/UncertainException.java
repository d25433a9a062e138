package dev.praetor.client;

/**
 * A write whose answer was lost: it may have been done, or may still be. Read before you repeat it.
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
 * <p>Plain puts and deletes throw it only after they were sent twice, or when something other than an agent responds.
 */
public final class UncertainException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * For the client, and for tests that play one.
     *
     * @param message what happened, and what to do about it
     */
    public UncertainException(String message) {
        super(message, null);
    }
}
