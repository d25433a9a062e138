package dev.praetor.protocol;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;

/** An RPC was rejected or failed. The message matches Consul's and can be returned to the client. */
public final class RpcException extends RuntimeException implements CodedError {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public RpcException(String message) {
        super(message, null, false, false);
        this.code = ErrorCode.parse(message);
    }

    @Override
    public ErrorCode code() {
        return code;
    }
}
