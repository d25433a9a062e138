package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * What one server knows about an agent from its heartbeats.
 *
 * @param status {@link HeartbeatAgent#ALIVE}, {@link HeartbeatAgent#LEFT} if the agent asked to leave, or
 *     {@link HeartbeatAgent#FAILED} if its heartbeats to this server stopped
 * @param rowIndex the modify index of the agent's row on that server at the time, or 0 if there was none
 * @param overdue whether a live agent's next heartbeat is late
 */
@GoStruct("AgentReport")
public record AgentReport(
        AgentDetails agent, int status, @Unsigned long rowIndex, boolean overdue) {}
