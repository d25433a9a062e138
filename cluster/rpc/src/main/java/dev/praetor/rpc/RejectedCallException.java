package dev.praetor.rpc;

/**
 * Signals that a call was rejected before reaching its method, because the method does not exist or a limit was
 * exceeded. As in Consul, the caller receives the message, the stream is closed, and {@code rpc.request_error} is
 * incremented. A {@link dev.praetor.model.wire.MsgpackException} for an undecodable argument has the same effect.
 */
public final class RejectedCallException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public RejectedCallException(String message) {
        super(message, null, false, false);
    }
}
