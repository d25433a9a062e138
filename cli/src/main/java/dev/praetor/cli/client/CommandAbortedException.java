package dev.praetor.cli.client;

/** Ends a command whose flags, arguments or client settings are invalid. The error has already been printed. */
public final class CommandAbortedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CommandAbortedException() {
        super(null, null, false, false);
    }
}
