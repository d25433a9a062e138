package dev.praetor.consensus;

/** Thrown when the log contains an unknown, non-ignorable command written by a newer version. The server must stop. */
public final class UnknownCommandException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public UnknownCommandException(int number) {
        super("the Raft log contains a command of unknown type " + number + ", written by a newer version");
    }
}
