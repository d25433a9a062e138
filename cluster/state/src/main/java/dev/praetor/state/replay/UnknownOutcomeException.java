package dev.praetor.state.replay;

/** Stops a replay at a command whose outcome in Consul is not known. The message describes the command. */
final class UnknownOutcomeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnknownOutcomeException(String command) {
        super(command, null, false, false);
    }
}
