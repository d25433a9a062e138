package dev.praetor.client;

/**
 * A stored value that does not fit the type of its key. The message names the key, the part that does not fit, and what
 * was found there. Also thrown for a response that does not come from an agent, such as the login page of a proxy.
 *
 * {@snippet lang = java :
 * client.keys().put("app/size", "many");
 * try {
 *     int size = client.keys().get(Key.json("app/size", Integer.class)).orElse(4);
 * } catch (UnreadableException wrong) {
 *     System.err.println(wrong.getMessage()); // app/size: a whole number was expected, not "many"
 * }
 * }
 */
public final class UnreadableException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * For the client, and for tests that play one.
     *
     * @param message what happened, and what to do about it
     */
    public UnreadableException(String message) {
        super(message, null);
    }
}
