package dev.praetor.state.command;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;

/**
 * Rejects a command. Never leaves the state machine, which rolls back the command's writes and returns an
 * {@link ApplyError} with the same message.
 */
public final class CommandRejectedException extends RuntimeException implements CodedError {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public CommandRejectedException(String message) {
        this(ErrorCode.OTHER, message);
    }

    public CommandRejectedException(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    @Override
    public ErrorCode code() {
        return code;
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
