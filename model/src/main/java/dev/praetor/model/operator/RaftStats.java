package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * A server's Raft status (wire-rpc.md section 6).
 *
 * @param lastContact the time since contact with the leader, as a Go duration, or {@code never}
 */
@GoStruct("RaftStats")
public record RaftStats(
        String lastContact,
        @Unsigned long lastTerm,
        @Unsigned long lastIndex) {}
