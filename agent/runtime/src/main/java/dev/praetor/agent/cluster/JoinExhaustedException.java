package dev.praetor.agent.cluster;

/** The agent could not join a pool within {@code retry_max} attempts. Counts as a failed start, not as a crash. */
public final class JoinExhaustedException extends Exception {

    private static final long serialVersionUID = 1;

    public JoinExhaustedException(String message) {
        super(message, null, false, false);
    }
}
