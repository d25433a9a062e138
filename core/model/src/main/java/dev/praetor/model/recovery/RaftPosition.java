package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server's local Raft state.
 *
 * @param cluster its cluster ID; empty if it has none
 * @param lastTerm the term of its last log entry
 * @param voters the voters of the latest configuration in its log, by node ID
 * @param oldVoters the previous voters during a membership change, which needs a majority of both; otherwise empty
 * @param leader the ID of the leader if that is the server itself or has contacted it within the election timeout
 * @param recovery the latest recovery that it survived, if any
 * @param forcedPeers the {@code peers.json} that it last applied under this cluster ID, if any
 * @param fork null if its log is in memory, or its release does not report this
 */
@GoStruct("RaftPosition")
public record RaftPosition(
        String cluster,
        long lastTerm,
        long lastIndex,
        List<String> voters,
        List<String> oldVoters,
        List<String> nonVoters,
        String leader,
        @Nullable RecoveryDecision recovery,
        @Nullable ForcedPeers forcedPeers,
        @Nullable ForkEvidence fork) {
    /** Creates the position of a server that reports neither {@code peers.json} nor forks. */
    public RaftPosition(
            String cluster,
            long lastTerm,
            long lastIndex,
            List<String> voters,
            List<String> oldVoters,
            List<String> nonVoters,
            String leader,
            @Nullable RecoveryDecision recovery) {
        this(cluster, lastTerm, lastIndex, voters, oldVoters, nonVoters, leader, recovery, null, null);
    }

    public Quorum quorum() {
        return new Quorum(voters, oldVoters);
    }

    /** Returns the IDs of the voters, including the previous ones during a membership change. */
    public List<String> allVoters() {
        return Stream.concat(voters.stream(), oldVoters.stream()).distinct().toList();
    }

    /** Returns the IDs of all servers in the configuration, sorted. */
    public List<String> peers() {
        return Stream.of(voters, oldVoters, nonVoters)
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
    }
}
