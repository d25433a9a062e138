package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The stored membership of an agent without gossip.
 *
 * @param status {@link #ALIVE}, {@link #LEFT} or {@link #FAILED}, which are the numbers that gossip uses
 * @param sinceMillis when it got this status, by the leader's wall clock
 */
@GoStruct("HeartbeatAgent")
public record HeartbeatAgent(
        AgentDetails details,
        int status,
        long sinceMillis,
        @Unsigned long modifyIndex) {

    /** The agent is not a member. An update with this status deletes the row. */
    public static final int NONE = 0;

    public static final int ALIVE = 1;
    public static final int LEFT = 3;
    public static final int FAILED = 4;

    /** Returns a row's modify index, or 0 if there is no row. */
    public static long indexOf(@Nullable HeartbeatAgent row) {
        return row == null ? 0 : row.modifyIndex;
    }

    /** Returns an agent's status according to the row with its name, which may be missing or another agent's. */
    public static int statusOf(AgentDetails agent, @Nullable HeartbeatAgent row) {
        return row != null && row.details.isSameAgent(agent) ? row.status : NONE;
    }

    public String name() {
        return details.name();
    }
}
