package dev.praetor.gossip.serf.message;

import org.jspecify.annotations.Nullable;

/** Serf's message types. Each message starts with its type byte (wire-gossip.md section 7). */
public enum MessageType {
    LEAVE(0),
    JOIN(1),
    PUSH_PULL(2),
    USER_EVENT(3),
    QUERY(4),
    QUERY_RESPONSE(5),
    CONFLICT_RESPONSE(6),
    KEY_REQUEST(7),
    KEY_RESPONSE(8),
    RELAY(9);

    private static final MessageType[] ALL = values();

    private final int number;

    MessageType(int number) {
        this.number = number;
    }

    /** Returns the type of a message, or {@code null} if the message is empty or the type is unknown. */
    public static @Nullable MessageType of(byte[] message) {
        if (message.length == 0) {
            return null;
        }
        int number = message[0] & 0xff;
        return number < ALL.length ? ALL[number] : null;
    }

    /** Returns the type byte. */
    public int number() {
        return number;
    }
}
