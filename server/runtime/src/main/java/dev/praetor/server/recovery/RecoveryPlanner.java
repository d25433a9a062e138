package dev.praetor.server.recovery;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.Election;
import dev.praetor.model.recovery.LostServer;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.Survivor;
import dev.praetor.protocol.RpcException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether a recovery may start, and which server leads it. Pure. */
final class RecoveryPlanner {
    private static final Comparator<ServerStatus> LOG_ORDER =
            Comparator.comparing(ServerStatus::raft, Election.LOG_ORDER);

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
        Election election = survey.election(cluster);
        requireLostQuorum(election, intact, names);
        for (ServerStatus status : intact) {
            // It could not store the decision, and may have writes that the other survivors lack.
            if (!election.positions().containsKey(status.id())) {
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
                .filter(status -> !status.readReplica())
                // The newest log may end with its own server's removal.
                .filter(status ->
                        newest.peers().contains(status.id()) || Election.LOG_ORDER.compare(status.raft(), newest) == 0)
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
                Stream.concat(newest.peers().stream(), decisive(cluster, survey, newest).peers().stream())
                        .distinct()
                        .sorted()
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
     * Returns the state whose voters an election needs: that of the best candidate. A server with a newer log may have a
     * later configuration, but does not campaign if it has no vote there. A server that this later configuration lacks
     * was removed while it was down.
     *
     * @param fallback returned if no server that stores entries is in the cluster
     */
    static RaftPosition decisive(String cluster, StatusSurvey survey, RaftPosition fallback) {
        Map<String, RaftPosition> positions = survey.election(cluster).positions();
        RaftPosition newest = positions.values().stream()
                .filter(position -> !position.voters().isEmpty())
                .max(Election.LOG_ORDER)
                .orElse(fallback);
        return positions.entrySet().stream()
                .filter(server -> server.getValue().allVoters().contains(server.getKey())
                        && newest.peers().contains(server.getKey()))
                .map(Map.Entry::getValue)
                .max(Election.LOG_ORDER)
                .orElse(newest);
    }

    private static boolean isDamaged(ServerStatus status) {
        StorageReport storage = status.storage();
        return storage != null && storage.isRepairing();
    }

    private static boolean isVoter(ServerStatus status) {
        return status.raft().allVoters().contains(status.id());
    }

    private static void requireLostQuorum(
            Election election, List<ServerStatus> survivors, UnaryOperator<String> names) {
        for (ServerStatus status : survivors) {
            // An upgrade loses nothing, so it is better than a recovery.
            if (election.upgraded().canWin(status.id())) {
                List<String> voters = status.raft().allVoters();
                List<String> up = voters.stream()
                        .filter(id -> election.positions().containsKey(id)
                                || election.unknown().contains(id))
                        .map(names)
                        .sorted()
                        .toList();
                throw conflict("quorum is not lost; " + up.size() + " of " + voters.size() + " voters respond ("
                        + String.join(", ", up) + ")"
                        + (election.canSucceed()
                                ? ""
                                : ", and elect a leader once you upgrade "
                                        + election.strict().stream()
                                                .map(names)
                                                .sorted()
                                                .collect(Collectors.joining(", "))));
            }
        }
    }

    static RpcException conflict(String reason) {
        return new RpcException(ErrorCode.CONFLICT, RecoveryPlan.CONFLICT + reason);
    }
}
