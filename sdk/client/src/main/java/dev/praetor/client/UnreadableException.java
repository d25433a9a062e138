package dev.praetor.client;

/**
 * Thrown when a stored value does not match the type of its key. The message gives the key, the mismatched field and
 * the value found. Also thrown for a response that does not come from an agent, such as a proxy's login page.
 *
 * {@snippet lang = java :
 * client.keys().put("app/size", "many");
 * try {
 *     int size = client.keys().get(Key.json("app/size", Integer.class)).orElse(4);
 * } catch (UnreadableException wrong) {
 *     System.err.println(wrong.getMessage()); // app/size: expected an integer, got "many"
 * }
 * }
 */
public final class UnreadableException extends PraetorException {

    private static final long serialVersionUID = 1;

    /**
     * Creates an exception. Intended for the client itself and for test doubles.
     *
     * @param message the failure and how to resolve it
     */
    public UnreadableException(String message) {
        super(message, null);
    }
}
