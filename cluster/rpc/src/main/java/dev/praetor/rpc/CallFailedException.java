package dev.praetor.rpc;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a call got no response. The message is the bare reason, using Go's wording where it exists, such as
 * {@code EOF} or {@code i/o deadline reached}.
 */
public final class CallFailedException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean connected;
    private final boolean sent;

    /**
     * Creates an error for a call that failed on an established connection.
     *
     * @param sent whether the server may have received the call, in which case only reads are safe to retry
     */
    public CallFailedException(String message, boolean sent, @Nullable Throwable cause) {
        this(message, true, sent, cause);
    }

    private CallFailedException(String message, boolean connected, boolean sent, @Nullable Throwable cause) {
        super(message, cause);
        this.connected = connected;
        this.sent = sent;
    }

    /** Creates an error for a call that failed because there was no connection. */
    public static CallFailedException unconnected(String message, @Nullable Throwable cause) {
        return new CallFailedException(message, false, false, cause);
    }

    /** Returns whether the call had a connection. */
    public boolean connected() {
        return connected;
    }

    /** Returns whether the server may have received the call. */
    public boolean sent() {
        return sent;
    }

    /**
     * Returns the message with Consul's prefix: {@code rpc error getting client: …} if there was no connection,
     * otherwise {@code rpc error making call: …}.
     */
    public String prefixedMessage() {
        return (connected ? "rpc error making call: " : "rpc error getting client: ") + getMessage();
    }
}
