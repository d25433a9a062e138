package dev.praetor.gossip.codec;

/**
 * Thrown when a keyring operation fails, leaving the keyring unchanged. The message is memberlist's (wire-gossip.md
 * section 9).
 */
public final class KeyringException extends Exception {

    private static final long serialVersionUID = 1;

    public KeyringException(String message) {
        super(message);
    }
}
