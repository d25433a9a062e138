package dev.praetor.server.recovery;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForkEvidence;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.model.recovery.ServerStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Finds servers with conflicting histories, and describes each side for {@code doctor}. It never picks a side. The
 * package {@code dev.praetor.consensus.jraft.repair} has the design note. Pure.
 */
final class ForkCheck {
    private ForkCheck() {}

    /** @param names resolves node IDs to names */
    static Optional<Observation> of(List<ServerStatus> statuses, UnaryOperator<String> names) {
        List<ServerStatus> servers = statuses.stream()
                .filter(status -> status.raft().lastIndex() > 0)
                .sorted(Comparator.comparing(ServerStatus::node))
                .toList();
        // An old copy may be unable to query the leader that it rejects.
        List<String> unreachable = servers.stream()
                .map(ForkCheck::rejectedLeader)
                .filter(id -> !id.isEmpty()
                        && statuses.stream().noneMatch(status -> status.id().equals(id)))
                .distinct()
                .toList();
        if (unreachable.isEmpty() && servers.stream().noneMatch(server -> conflicts(server, servers))) {
            return Optional.empty();
        }
        List<String> sides = new ArrayList<>();
        sides(servers).forEach(side -> sides.add(describe(side)));
        unreachable.forEach(id -> sides.add("[" + names.apply(id) + "] is a leader that reports no status"));
        return Optional.of(Problem.HISTORIES_CONFLICT.observed(
                "The servers have conflicting Raft histories, and reject each other: " + String.join("; ", sides)));
    }

    /** Groups the servers that have the same voters and no conflict. */
    private static List<List<ServerStatus>> sides(List<ServerStatus> servers) {
        List<List<ServerStatus>> sides = new ArrayList<>();
        for (ServerStatus server : servers) {
            Set<String> voters = Set.copyOf(server.raft().voters());
            sides.stream()
                    .filter(side ->
                            voters.equals(Set.copyOf(side.getFirst().raft().voters())) && !conflicts(server, side))
                    .findFirst()
                    .ifPresentOrElse(side -> side.add(server), () -> sides.add(new ArrayList<>(List.of(server))));
        }
        return sides;
    }

    private static String describe(List<ServerStatus> side) {
        boolean hasLeader =
                side.stream().anyMatch(status -> !status.raft().leader().isEmpty());
        return side.stream().map(ServerStatus::node).collect(Collectors.joining(", ", "[", "]"))
                + " has generation "
                + ClusterIds.generation(side.getFirst().raft().cluster())
                + ", last index "
                + side.stream()
                        .mapToLong(status -> status.raft().lastIndex())
                        .max()
                        .orElseThrow()
                + (hasLeader ? " and a leader" : " and no leader");
    }

    private static boolean conflicts(ServerStatus server, List<ServerStatus> others) {
        return others.stream().anyMatch(other -> rejects(server, other) || rejects(other, server));
    }

    private static boolean rejects(ServerStatus server, ServerStatus other) {
        RaftPosition own = server.raft();
        RaftPosition theirs = other.raft();
        // A leader that has just been deposed still shares voters with its successor.
        boolean separateLeaders = own.leader().equals(server.id())
                && theirs.leader().equals(other.id())
                && own.voters().stream().noneMatch(theirs.voters()::contains);
        return !own.cluster().equals(theirs.cluster())
                || separateLeaders
                || (!theirs.leader().isEmpty() && rejectedLeader(server).equals(theirs.leader()))
                || isOutdatedBy(server.id(), own, other);
    }

    private static String rejectedLeader(ServerStatus status) {
        ForkEvidence fork = status.raft().fork();
        return fork == null ? "" : fork.rejectedLeader();
    }

    private static boolean leadsAlone(String id, RaftPosition position) {
        return position.leader().equals(id)
                && position.voters().equals(List.of(id))
                && position.oldVoters().isEmpty();
    }

    /**
     * Returns whether another server has been one of several voters since a sole voter has been alone. A server that was
     * removed may still list itself as a voter, but then its log ends before its removal.
     */
    static boolean isOutdatedBy(String id, RaftPosition own, ServerStatus status) {
        ForkEvidence since = own.fork();
        RaftPosition other = status.raft();
        if (since == null || !leadsAlone(id, own) || other.leader().equals(id)) {
            return false;
        }
        boolean later = other.lastTerm() > since.votersTerm()
                || (other.lastTerm() == since.votersTerm() && other.lastIndex() > since.votersIndex());
        RecoveryDecision recovery = other.recovery();
        boolean survivor = recovery != null && other.lastIndex() <= recovery.lastIndex();
        return later
                && !survivor
                && other.cluster().equals(own.cluster())
                && other.oldVoters().isEmpty()
                && other.voters().size() > 1
                && other.voters().contains(status.id());
    }
}
