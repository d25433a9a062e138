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
    private final boolean interrupted;

    public TryAgainException(String message) {
        this(ErrorCode.OTHER, message);
    }

    public TryAgainException(ErrorCode code, String message) {
        this(code, message, false);
    }

    private TryAgainException(ErrorCode code, String message, boolean interrupted) {
        super(message, null, false, false);
        this.code = code;
        this.interrupted = interrupted;
    }

    /** Returns the error for a repeatable RPC that was sent, and then lost its connection. */
    public static TryAgainException interrupted(String message) {
        return new TryAgainException(ErrorCode.OTHER, message, true);
    }

    /** Returns whether the RPC lost its connection, rather than finding no server or no leader. */
    public boolean isInterrupted() {
        return interrupted;
    }

    @Override
    public ErrorCode code() {
        return code;
    }
}
