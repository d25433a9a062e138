package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;

/**
 * Autopilot's view of a server.
 *
 * @param state its Raft role: {@code leader}, {@code voter}, {@code non-voter} or {@code none}
 */
@GoStruct("autopilot.ServerState")
public record AutopilotServerState(
        AutopilotServer server, String state, AutopilotServerStats stats, AutopilotHealth health) {}
