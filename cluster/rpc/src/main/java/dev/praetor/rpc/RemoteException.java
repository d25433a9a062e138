package dev.praetor.rpc;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.Obstacle;
import org.jspecify.annotations.Nullable;

/**
 * Signals that the server responded with an error. The message is the error as received.
 */
public final class RemoteException extends Exception implements CodedError {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public RemoteException(String message) {
        super(message);
        this.code = ErrorCode.parse(message);
    }

    @Override
    public ErrorCode code() {
        return code;
    }

    /** See {@link Obstacle#parse}. */
    public @Nullable Obstacle obstacle(boolean repeatable) {
        return Obstacle.parse(String.valueOf(getMessage()), repeatable);
    }
}
