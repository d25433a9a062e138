package dev.praetor.server.recovery;

import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a server is on the losing side of a fork. The package {@code dev.praetor.consensus.jraft.repair} has
 * the design note. Pure.
 *
 * @param sinceTerm with {@code sinceIndex}, an entry from which on the server has had its current voters
 */
record ForkVerdict(String self, RaftPosition own, long sinceTerm, long sinceIndex) {
    boolean leadsAlone() {
        return own.leader().equals(self)
                && own.voters().equals(List.of(self))
                && own.oldVoters().isEmpty();
    }

    /**
     * Returns whether another server proves that this sole voter is an old copy. A server that was removed may still
     * list itself as a voter, but then its log ends before its removal, and so before this server was alone.
     */
    boolean isOutdatedBy(String id, RaftPosition other) {
        boolean later =
                other.lastTerm() > sinceTerm || (other.lastTerm() == sinceTerm && other.lastIndex() > sinceIndex);
        RecoveryDecision recovery = other.recovery();
        boolean survivor = recovery != null && other.lastIndex() <= recovery.lastIndex();
        return leadsAlone() && isOneOfSeveralVoters(id, other) && later && !survivor;
    }

    /** A sole voter proves nothing, because it could be the old copy. */
    private boolean isOneOfSeveralVoters(String id, RaftPosition other) {
        return other.cluster().equals(own.cluster())
                && other.oldVoters().isEmpty()
                && other.voters().size() > 1
                && other.voters().contains(id);
    }

    /**
     * Returns the IDs of servers that oppose this one and are a majority of their own voters, or an empty list.
     *
     * @param rejectedLeader the leader whose log conflicts with this server's; may be empty
     * @param others the positions of the other servers, by ID
     */
    List<String> majority(String rejectedLeader, Map<String, RaftPosition> others) {
        boolean stranded = !rejectedLeader.isEmpty() && own.leader().isEmpty();
        Map<Set<String>, List<String>> byVoters = new HashMap<>();
        others.forEach((id, other) -> {
            if (isOutdatedBy(id, other)
                    || (stranded && other.leader().equals(rejectedLeader) && isOneOfSeveralVoters(id, other))) {
                byVoters.computeIfAbsent(Set.copyOf(other.voters()), _ -> new ArrayList<>())
                        .add(id);
            }
        });
        return byVoters.entrySet().stream()
                .filter(group -> group.getValue().size() > group.getKey().size() / 2)
                .flatMap(group -> group.getValue().stream())
                .sorted()
                .toList();
    }
}
