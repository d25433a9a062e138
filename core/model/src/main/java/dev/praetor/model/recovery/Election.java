package dev.praetor.model.recovery;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Predicts whether some servers can elect a leader. Pure.
 *
 * <p>Counting the voters of one server's configuration is not enough. After an interrupted membership change, the
 * servers have different configurations, and each candidate needs a quorum of its own. This class follows the rules in
 * the design note of {@code VoteProcessor} in the consensus module.
 *
 * @param positions the states of the servers that take part in elections, by node ID
 * @param unknown the servers that respond without a state; they may vote for anyone
 * @param strict the servers that run 0.9.0, and so vote only for their own voters and always compare the whole log
 */
public record Election(Map<String, RaftPosition> positions, Set<String> unknown, Set<String> strict) {
    /** Raft's order of logs, oldest first. */
    public static final Comparator<RaftPosition> LOG_ORDER =
            Comparator.comparingLong(RaftPosition::lastTerm).thenComparingLong(RaftPosition::lastIndex);

    /** Returns the election after the strict servers have been upgraded. */
    public Election upgraded() {
        return new Election(positions, unknown, Set.of());
    }

    /** Returns whether any server can win. */
    public boolean canSucceed() {
        return positions.keySet().stream().anyMatch(this::canWin);
    }

    /** Returns whether a server campaigns, and gets a quorum of its own configuration. */
    public boolean canWin(String id) {
        RaftPosition candidate = positions.get(id);
        if (candidate == null || !candidate.allVoters().contains(id)) {
            return false;
        }
        Set<String> votes = new TreeSet<>(unknown);
        positions.forEach((voterId, voter) -> {
            if (supports(voterId, voter, id, candidate)) {
                votes.add(voterId);
            }
        });
        return candidate.quorum().isMetBy(votes);
    }

    private boolean supports(String voterId, RaftPosition voter, String candidateId, RaftPosition candidate) {
        // Under a leader, the logs grow while they are collected, and cannot be compared.
        if (!candidate.leader().isEmpty()) {
            return true;
        }
        if (voter.voters().isEmpty()) {
            // A server without data joins a bootstrap, but no later election.
            return candidate.lastIndex() == 0;
        }
        boolean upToDate = LOG_ORDER.compare(candidate, voter) >= 0;
        if (strict.contains(voterId)) {
            return upToDate && voter.allVoters().contains(candidateId);
        }
        boolean outgoing = !voter.allVoters().contains(voterId)
                && candidate.oldVoters().contains(voterId)
                && !candidate.voters().contains(voterId);
        return upToDate || outgoing;
    }
}
