package dev.praetor.protocol;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;

/** An RPC was rejected or failed. The message matches Consul's and can be returned to the client. */
public final class RpcException extends RuntimeException implements CodedError {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    /** Creates an error that no caller handles specially. */
    public RpcException(String message) {
        this(ErrorCode.OTHER, message);
    }

    /** @param message one of the messages that {@code code} lists, so that other agents derive the same code */
    public RpcException(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Creates the error for a message that arrived from another process. */
    public static RpcException received(String message) {
        return new RpcException(ErrorCode.parse(message), message);
    }

    /** Creates an error with the code and message of another failure. */
    public static RpcException from(Throwable failure) {
        return prefixed("", failure);
    }

    /** Like {@link #from}, with a prefix; see {@link #prefixed(String, ErrorCode, String)}. */
    public static RpcException prefixed(String prefix, Throwable failure) {
        return prefixed(prefix, ErrorCode.of(failure), String.valueOf(failure.getMessage()));
    }

    /**
     * Adds a prefix to an error. The code is kept only if {@link ErrorMessages} lists the prefix, because an agent that
     * receives the message must reach the same decision as this one.
     */
    public static RpcException prefixed(String prefix, ErrorCode code, String message) {
        return new RpcException(ErrorMessages.keepsCode(prefix) ? code : ErrorCode.OTHER, prefix + message);
    }

    @Override
    public ErrorCode code() {
        return code;
    }
}
