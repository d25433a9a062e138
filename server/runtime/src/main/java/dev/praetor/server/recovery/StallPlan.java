package dev.praetor.server.recovery;

import dev.praetor.consensus.Leadership;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.VoterState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a server with a stalled disk may take. Pure.
 *
 * @param successors the other working voters, longest log first; empty unless they form a quorum
 * @param leader the other server that should get this server's requests, or null if there is none
 * @param mayExit whether a working quorum follows that leader, counting only servers that report on their disks
 */
record StallPlan(List<ServerStatus> successors, @Nullable Leadership leader, boolean mayExit) {
    /** By then, a disk that has stalled together with this server's no longer looks merely slow. */
    private static final Duration SHARED_STALL_KNOWN = Duration.ofSeconds(6);

    /** @param pending the age of the stalled write */
    static StallPlan of(String self, RaftPosition local, Duration pending, List<ServerStatus> statuses) {
        List<ServerStatus> storing = statuses.stream()
                .filter(status ->
                        !status.id().equals(self) && status.raft().cluster().equals(local.cluster()))
                .filter(status -> VoterState.of(status.storage()).storesEntries())
                .sorted(Comparator.comparingLong(
                                (ServerStatus status) -> status.raft().lastTerm())
                        .thenComparingLong(status -> status.raft().lastIndex())
                        .reversed())
                .toList();
        // The stalled server's own configuration may be outdated.
        Quorum quorum = (storing.isEmpty() ? local : storing.getFirst().raft()).quorum();
        List<ServerStatus> working = ifQuorum(
                quorum, storing, status -> VoterState.of(status.storage()).isWorking());
        // Forwarding needs no election, so slow servers will do.
        boolean forwards = !working.isEmpty()
                || (pending.compareTo(SHARED_STALL_KNOWN) >= 0
                        && !ifQuorum(quorum, storing, _ -> true).isEmpty());
        Leadership leader = forwards ? leaderAmong(storing) : null;
        return new StallPlan(
                working.stream()
                        .filter(status -> quorum.voters().contains(status.id()))
                        .toList(),
                leader,
                leader != null
                        && !ifQuorum(quorum, working, status -> isKnownToFollow(status, leader))
                                .isEmpty());
    }

    /** Returns the servers that meet a condition, or none unless they are a quorum. */
    private static List<ServerStatus> ifQuorum(
            Quorum quorum, List<ServerStatus> servers, Predicate<ServerStatus> condition) {
        List<ServerStatus> selected = servers.stream().filter(condition).toList();
        return quorum.isMetBy(selected.stream().map(ServerStatus::id).toList()) ? selected : List.of();
    }

    private static @Nullable Leadership leaderAmong(List<ServerStatus> servers) {
        return servers.stream()
                .filter(status -> status.raft().leader().equals(status.id()))
                .findFirst()
                .map(status -> new Leadership(status.raft().lastTerm(), status.id(), false))
                .orElse(null);
    }

    private static boolean isKnownToFollow(ServerStatus status, Leadership leader) {
        StorageReport storage = status.storage();
        return storage != null
                && !storage.commitStuck()
                && status.raft().leader().equals(leader.leaderId());
    }
}
