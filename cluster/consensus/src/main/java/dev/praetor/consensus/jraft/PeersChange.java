package dev.praetor.consensus.jraft;

import dev.praetor.consensus.Member;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the members in {@code peers.json} with the configuration in a member's log. Pure. */
record PeersChange(RaftPosition old, List<Member> listed) {
    List<String> voters() {
        return listed.stream().filter(Member::voter).map(Member::id).sorted().toList();
    }

    private List<String> nonVoters() {
        return listed.stream()
                .filter(member -> !member.voter())
                .map(Member::id)
                .sorted()
                .toList();
    }

    /** Returns whether only addresses can differ, which come from gossip anyway. */
    boolean isEmpty() {
        return old.oldVoters().isEmpty()
                && Set.copyOf(old.voters()).equals(Set.copyOf(voters()))
                && Set.copyOf(old.nonVoters()).equals(Set.copyOf(nonVoters()));
    }

    /**
     * Returns whether most old voters remain, and every new quorum shares a voter with every old one. Then Raft's
     * guarantees hold: the elected leader has every committed entry, and the dropped voters cannot elect another.
     */
    boolean isSafe() {
        return overlaps(old.voters()) && (old.oldVoters().isEmpty() || overlaps(old.oldVoters()));
    }

    private boolean overlaps(List<String> before) {
        List<String> after = voters();
        long kept = after.stream().filter(before::contains).count();
        long added = after.size() - kept;
        return kept >= quorum(before) && quorum(after) - added + quorum(before) > before.size();
    }

    private static int quorum(List<String> voters) {
        return voters.size() / 2 + 1;
    }

    ForcedPeers inSameGeneration() {
        return new ForcedPeers(old.cluster(), voters(), nonVoters(), List.of());
    }

    ForcedPeers inNextGeneration() {
        return inGeneration(ClusterIds.next(old.cluster(), voters()));
    }

    /** The old non-voters may follow even if they are not listed, because operators often list only voters. */
    ForcedPeers inGeneration(String cluster) {
        List<String> survivors = Stream.concat(listed.stream().map(Member::id), old.nonVoters().stream())
                .distinct()
                .sorted()
                .toList();
        return new ForcedPeers(cluster, voters(), nonVoters(), survivors);
    }
}
