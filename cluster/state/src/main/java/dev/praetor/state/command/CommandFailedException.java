package dev.praetor.state.command;

/**
 * A command handler failed unexpectedly, which is a bug. The message is the same on every server and is safe to return
 * to the client.
 */
public final class CommandFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CommandFailedException(CommandType type, long raftIndex, Throwable cause) {
        super(
                "internal error applying the " + type + " command at Raft index " + raftIndex
                        + "; nothing was changed, see the server log",
                cause);
    }
}
