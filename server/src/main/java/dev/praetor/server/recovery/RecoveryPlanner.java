package dev.praetor.server.recovery;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.LostServer;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.Survivor;
import dev.praetor.model.recovery.VoterState;
import dev.praetor.protocol.RpcException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether a recovery may start, and which server leads it. Pure. */
final class RecoveryPlanner {
    /** Raft's order of logs, oldest first. */
    private static final Comparator<ServerStatus> LOG_ORDER = Comparator.comparingLong(
                    (ServerStatus status) -> status.raft().lastTerm())
            .thenComparingLong(status -> status.raft().lastIndex());

    /** The ID breaks ties, so that every survivor chooses the same server. */
    private static final Comparator<ServerStatus> NEWEST_FIRST =
            LOG_ORDER.thenComparing(RecoveryPlanner::isVoter).reversed().thenComparing(ServerStatus::id);

    private RecoveryPlanner() {}

    /**
     * Plans a recovery.
     *
     * @param cluster this server's cluster ID
     * @param survey includes this server
     * @param names resolves node IDs to names
     * @throws RpcException if no recovery may start
     */
    static RecoveryPlan plan(String cluster, StatusSurvey survey, UnaryOperator<String> names) {
        for (ServerStatus status : survey.statuses()) {
            if (ClusterIds.supersedes(status.raft().cluster(), cluster)) {
                throw conflict("server " + status.node() + " belongs to a cluster that has already been recovered");
            }
        }
        List<ServerStatus> survivors = survey.statuses().stream()
                .filter(status -> status.raft().cluster().equals(cluster))
                .sorted(NEWEST_FIRST)
                .toList();
        List<ServerStatus> intact =
                survivors.stream().filter(status -> !isDamaged(status)).toList();
        if (intact.isEmpty() || intact.getFirst().raft().voters().isEmpty()) {
            throw conflict("this server has no Raft data; send the request to a server that has");
        }
        RaftPosition newest = intact.getFirst().raft();
        Set<String> responding = survey.responding(cluster);
        // A recovery can lose writes, so it is no remedy for servers that are merely slow.
        Set<String> voting = survey.responding(cluster, VoterState::storesEntries);
        requireLostQuorum(newest, voting, names);
        // The newest configuration may be uncommitted, so an older one may still elect a leader.
        intact.stream()
                .filter(RecoveryPlanner::isVoter)
                .forEach(status -> requireLostQuorum(status.raft(), supporters(status, intact, voting), names));
        for (ServerStatus status : intact) {
            // It could not store the decision, and may have writes that the other survivors lack.
            if (!voting.contains(status.id())) {
                throw conflict("the disk of server " + status.node()
                        + " has stalled; wait until it recovers, or stop that server to give it up");
            }
        }
        for (String id : newest.peers()) {
            if (survey.errors().containsKey(id)) {
                throw conflict("server " + names.apply(id) + " responded with an error: "
                        + survey.errors().get(id));
            }
        }
        ServerStatus leader = intact.stream()
                .filter(status -> !status.readReplica() && newest.peers().contains(status.id()))
                .findFirst()
                .orElseThrow(() ->
                        conflict("no voter or standby survived; restart a read replica with read_replica = false and"
                                + " try again"));
        return new RecoveryPlan(
                Stream.concat(Stream.of(leader), survivors.stream())
                        .distinct()
                        .map(status -> new Survivor(
                                status.id(), status.node(), status.raft().lastIndex()))
                        .toList(),
                newest.peers().stream()
                        .filter(id -> !responding.contains(id))
                        .map(id -> new LostServer(id, names.apply(id)))
                        .toList());
    }

    /** Returns a survivor that follows a leader which this server cannot reach, or null if there is none. */
    static @Nullable ServerStatus followerOfLostLeader(String cluster, StatusSurvey survey) {
        Set<String> responding = survey.responding(cluster);
        return survey.statuses().stream()
                .filter(status -> status.raft().cluster().equals(cluster)
                        && !status.raft().leader().isEmpty()
                        && !responding.contains(status.raft().leader()))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the responding servers that might vote for a candidate. A server with a newer log never does. Otherwise a
     * server that was removed while it was down, and still lists itself as a voter, would seem to restore the quorum.
     */
    private static Set<String> supporters(
            ServerStatus candidate, List<ServerStatus> survivors, Set<String> responding) {
        Set<String> ids = new TreeSet<>(responding);
        // Under a leader, the logs grow during the survey and cannot be compared.
        if (candidate.raft().leader().isEmpty()) {
            survivors.stream()
                    .filter(other -> LOG_ORDER.compare(other, candidate) > 0)
                    .forEach(other -> ids.remove(other.id()));
        }
        return ids;
    }

    private static boolean isDamaged(ServerStatus status) {
        StorageReport storage = status.storage();
        return storage != null && storage.isRepairing();
    }

    private static boolean isVoter(ServerStatus status) {
        return status.raft().voters().contains(status.id());
    }

    private static void requireLostQuorum(RaftPosition position, Set<String> responding, UnaryOperator<String> names) {
        if (position.quorum().isMetBy(responding)) {
            List<String> up = position.voters().stream()
                    .filter(responding::contains)
                    .map(names)
                    .sorted()
                    .toList();
            throw conflict("quorum is not lost; " + up.size() + " of "
                    + position.voters().size() + " voters respond (" + String.join(", ", up) + ")");
        }
    }

    static RpcException conflict(String reason) {
        return new RpcException(ErrorCode.CONFLICT, RecoveryPlan.CONFLICT + reason);
    }
}
