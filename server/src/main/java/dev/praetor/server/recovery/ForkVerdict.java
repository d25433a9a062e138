package dev.praetor.server.recovery;

import dev.praetor.model.recovery.RaftPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a server is on the losing side of a fork. The package {@code dev.praetor.consensus.jraft.repair} has
 * the design note. Pure.
 *
 * <p>A cluster leaves a configuration only once a majority of its voters has stored the next one. So a configuration
 * that a majority of its own voters still report is current, and a server that leads under another has forked.
 */
final class ForkVerdict {
    private ForkVerdict() {}

    static boolean leadsAlone(String self, RaftPosition own) {
        return own.leader().equals(self)
                && own.voters().equals(List.of(self))
                && own.oldVoters().isEmpty();
    }

    /**
     * Returns the IDs of a majority that outvotes this server, or an empty list if there is none. A single other server
     * never does, because it could be the old copy.
     *
     * @param rejectedLeader the leader whose log conflicts with this server's; may be empty
     * @param others the positions of the other intact servers, by ID
     */
    static List<String> majority(
            String self, RaftPosition own, String rejectedLeader, Map<String, RaftPosition> others) {
        boolean alone = leadsAlone(self, own);
        if (!alone && (rejectedLeader.isEmpty() || !own.leader().isEmpty())) {
            return List.of();
        }
        Map<Set<String>, List<String>> holders = new HashMap<>();
        others.forEach((id, other) -> {
            boolean opposed =
                    alone ? !other.leader().equals(self) : other.leader().equals(rejectedLeader);
            if (opposed
                    && other.cluster().equals(own.cluster())
                    && other.oldVoters().isEmpty()
                    && other.voters().contains(id)) {
                holders.computeIfAbsent(Set.copyOf(other.voters()), _ -> new ArrayList<>())
                        .add(id);
            }
        });
        return holders.entrySet().stream()
                .filter(group ->
                        group.getValue().size() > Math.max(1, group.getKey().size() / 2))
                .flatMap(group -> group.getValue().stream())
                .sorted()
                .toList();
    }
}
