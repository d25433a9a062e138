package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import java.util.List;

/**
 * The outcome of a recovery from lost quorum. The new leader stores it first, which is the point of no return, and the
 * other survivors copy it.
 *
 * @param cluster the new cluster ID, one generation above the old one
 * @param leader the ID of the server that becomes the only voter
 * @param survivors the IDs of the servers that may keep their data directories, including the leader
 * @param lastIndex the highest Raft log index of any survivor
 */
@GoStruct("RecoveryDecision")
public record RecoveryDecision(String cluster, String leader, List<String> survivors, long lastIndex) {}
