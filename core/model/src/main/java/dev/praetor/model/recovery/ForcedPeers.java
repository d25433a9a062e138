package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import java.util.List;

/**
 * A Raft configuration from {@code peers.json}. Unlike a {@link RecoveryDecision}, it names no leader, because the
 * voters elect one. The lists hold sorted node IDs.
 *
 * @param cluster the cluster ID under which the voters continue
 * @param survivors the servers that may move to that ID with their data; empty if the ID has not changed
 */
@GoStruct("ForcedPeers")
public record ForcedPeers(String cluster, List<String> voters, List<String> nonVoters, List<String> survivors) {
    public boolean startsGeneration() {
        return !survivors.isEmpty();
    }
}
