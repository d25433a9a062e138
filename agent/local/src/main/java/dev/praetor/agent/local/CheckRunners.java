package dev.praetor.agent.local;

import dev.praetor.check.CheckType;
import java.time.Duration;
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
     * Like {@link #start}, for a check that has a result from before the agent started. If the check shows that
     * result, a probe runs at once.
     *
     * @param state the result, and the deadline of a TTL check
     */
    void resume(LocalCheck check, CheckState state);

    /** Returns whether the latest probe or heartbeat of a check is a success that is no older than this. */
    boolean passedWithin(String checkId, Duration age);

    /** Stops a check if it is running. */
    void stop(String checkId);

    /**
     * Updates the status of a TTL check.
     *
     * @return whether a TTL check with that ID exists
     */
    boolean updateTtl(String checkId, String status, String output);
}
