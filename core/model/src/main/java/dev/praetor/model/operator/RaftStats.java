package dev.praetor.model.operator;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * A server's Raft status (wire-rpc.md section 6).
 *
 * @param lastContact the time since contact with the leader, as a Go duration, or {@code never}
 * @param disk {@link #SLOW} if its disk is too slow for an election; otherwise empty
 */
@GoStruct("RaftStats")
public record RaftStats(
        String lastContact,
        @Unsigned long lastTerm,
        @Unsigned long lastIndex,
        @Addition String disk) {
    public static final String NEVER = "never";
    public static final String SLOW = "slow";

    public RaftStats(String lastContact, long lastTerm, long lastIndex) {
        this(lastContact, lastTerm, lastIndex, "");
    }

    public boolean isSlow() {
        return disk.equals(SLOW);
    }
}
