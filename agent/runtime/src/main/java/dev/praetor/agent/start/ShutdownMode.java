package dev.praetor.agent.start;

import dev.praetor.consensus.FatalErrorHandler;

/**
 * How an agent shuts down.
 *
 * @param departure what it does first
 * @param code the exit code
 * @param reason the error that stops the agent; empty if it was asked to stop
 * @param restart whether a new agent follows in the same process
 */
public record ShutdownMode(Departure departure, int code, String reason, boolean restart) {

    /** The step before the agent stops. */
    public enum Departure {
        NONE,
        LEAVE,
        /** Remains a member without telling the servers. */
        STAY,
        PLANNED_RESTART
    }

    private ShutdownMode(Departure departure, int code, String reason) {
        this(departure, code, reason, false);
    }

    public static ShutdownMode restartFor(String reason) {
        return new ShutdownMode(Departure.NONE, FatalErrorHandler.EXIT_STATUS, reason, true);
    }

    /** The agent has already left, or announced its restart, in response to a request. */
    public static ShutdownMode left() {
        return new ShutdownMode(Departure.NONE, 0, "");
    }

    static ShutdownMode leave() {
        return new ShutdownMode(Departure.LEAVE, 0, "");
    }

    static ShutdownMode stay() {
        return new ShutdownMode(Departure.STAY, 1, "");
    }

    /** Like every exit without a leave, this has code 1, so a service manager starts the agent again. */
    public static ShutdownMode plannedRestart() {
        return new ShutdownMode(Departure.PLANNED_RESTART, 1, "");
    }

    public static ShutdownMode now(int code) {
        return new ShutdownMode(Departure.NONE, code, "");
    }

    public static ShutdownMode failed(int code, String reason) {
        return new ShutdownMode(Departure.NONE, code, reason);
    }
}
