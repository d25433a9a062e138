package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/** The replication progress of a server. */
@GoStruct("autopilot.ServerStats")
public record AutopilotServerStats(
        Duration lastContact,
        @Unsigned long lastTerm,
        @Unsigned long lastIndex) {}
