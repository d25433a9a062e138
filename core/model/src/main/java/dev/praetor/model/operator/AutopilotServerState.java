package dev.praetor.model.operator;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Autopilot's view of a server.
 *
 * @param state its Raft role: {@code leader}, {@code voter}, {@code non-voter} or {@code none}
 * @param missingFeatures the features in use that it does not support, or {@code null} if there are none
 * @param redundancyZone its zone, or {@code null} if it has none
 */
@GoStruct("autopilot.ServerState")
public record AutopilotServerState(
        AutopilotServer server,
        String state,
        AutopilotServerStats stats,
        AutopilotHealth health,
        @Addition @Nullable List<String> missingFeatures,
        @Addition @Nullable String redundancyZone) {}
