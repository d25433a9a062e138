package dev.praetor.model.operator;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;

/**
 * The health of a server.
 *
 * @param stableSince when it last changed, encoded by {@link dev.praetor.model.wire.GoTime}
 */
@GoStruct("autopilot.ServerHealth")
public record AutopilotHealth(boolean healthy, Bytes stableSince) {}
