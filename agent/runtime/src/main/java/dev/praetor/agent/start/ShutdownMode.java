package dev.praetor.agent.start;

import dev.praetor.consensus.FatalErrorHandler;

/**
 * How an agent shuts down.
 *
 * @param graceful whether it leaves the cluster first
 * @param code the exit code
 * @param reason the error that stops the agent; empty if it was asked to stop
 * @param restart whether a new agent follows in the same process
 */
public record ShutdownMode(boolean graceful, int code, String reason, boolean restart) {
    private ShutdownMode(boolean graceful, int code, String reason) {
        this(graceful, code, reason, false);
    }

    public static ShutdownMode restartFor(String reason) {
        return new ShutdownMode(false, FatalErrorHandler.EXIT_STATUS, reason, true);
    }

    /** The agent has already left in response to a request. */
    public static ShutdownMode left() {
        return new ShutdownMode(false, 0, "");
    }

    static ShutdownMode leave() {
        return new ShutdownMode(true, 0, "");
    }

    public static ShutdownMode now(int code) {
        return new ShutdownMode(false, code, "");
    }

    public static ShutdownMode failed(int code, String reason) {
        return new ShutdownMode(false, code, reason);
    }
}
