package dev.praetor.gossip.codec;

import org.jspecify.annotations.Nullable;

/**
 * Thrown for a malformed or rejected message, with memberlist's error text. Only the affected packet or stream is
 * dropped.
 */
public final class CodecException extends Exception {

    private static final long serialVersionUID = 1;

    private final @Nullable String logMessage;

    /** Creates an error that is sent to the stream's peer. */
    public CodecException(String message) {
        this(message, null);
    }

    /**
     * Creates an error that is only logged, as {@code logMessage}. If {@code logMessage} is {@code null}, it is sent to
     * the peer instead.
     */
    public CodecException(String message, @Nullable String logMessage) {
        super(message, null, false, false);
        this.logMessage = logMessage;
    }

    /**
     * Returns the log message for an inbound stream, an empty string to log nothing, or {@code null} if the error is
     * sent to the peer instead.
     */
    public @Nullable String logMessage() {
        return logMessage;
    }
}
