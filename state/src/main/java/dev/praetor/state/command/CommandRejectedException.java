package dev.praetor.state.command;

/**
 * Rejects a command. Never leaves the state machine, which rolls back the command's writes and returns an
 * {@link ApplyError} with the same message.
 */
public final class CommandRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CommandRejectedException(String message) {
        super(message, null, false, false);
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
