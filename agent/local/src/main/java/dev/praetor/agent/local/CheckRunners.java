package dev.praetor.agent.local;

import dev.praetor.check.CheckType;
import org.jspecify.annotations.Nullable;

/** Runs the checks of this agent and writes their results into the local state. Thread-safe. */
public interface CheckRunners {

    /**
     * Returns the client-facing reason why this agent cannot run a check, or {@code null} if it can.
     *
     * @param origin matters because script checks may be allowed only from config files
     */
    @Nullable
    String rejection(CheckType type, Origin origin);

    /** Starts a check, replacing any check with the same ID. */
    void start(LocalCheck check);

    /**
     * Starts a TTL check whose last update is still valid.
     *
     * @param state the last update
     */
    void resume(LocalCheck check, CheckState state);

    /** Stops a check if it is running. */
    void stop(String checkId);

    /**
     * Updates the status of a TTL check.
     *
     * @return whether a TTL check with that ID exists
     */
    boolean updateTtl(String checkId, String status, String output);
}
