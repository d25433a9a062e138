package dev.praetor.protocol;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;

/**
 * An RPC failed without side effects and can be retried. Clients see the message if there is no time left for another
 * attempt.
 */
public final class TryAgainException extends RuntimeException implements CodedError {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public TryAgainException(String message) {
        this(ErrorCode.OTHER, message);
    }

    public TryAgainException(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    @Override
    public ErrorCode code() {
        return code;
    }
}
