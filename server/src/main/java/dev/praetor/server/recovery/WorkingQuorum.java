package dev.praetor.server.recovery;

import dev.praetor.consensus.Leadership;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The other voters whose disks work, as a server with a stalled disk sees them. Pure.
 *
 * @param voters longest log first; empty unless they form a quorum
 */
record WorkingQuorum(List<ServerStatus> voters) {
    /** Well below the stall limit, because servers that stall together notice it at slightly different times. */
    private static final long MAX_PENDING_MILLIS = 2000;

    /** Assumes that the disk of an earlier release works. */
    static WorkingQuorum of(String self, RaftPosition local, List<ServerStatus> statuses) {
        List<ServerStatus> working = statuses.stream()
                .filter(status ->
                        !status.id().equals(self) && status.raft().cluster().equals(local.cluster()))
                .filter(WorkingQuorum::works)
                .sorted(Comparator.comparingLong(
                                (ServerStatus status) -> status.raft().lastTerm())
                        .thenComparingLong(status -> status.raft().lastIndex())
                        .reversed())
                .toList();
        // The stalled server's own configuration may be outdated.
        List<String> configured =
                working.isEmpty() ? List.of() : working.getFirst().raft().voters();
        List<ServerStatus> voters = working.stream()
                .filter(status -> configured.contains(status.id()))
                .toList();
        return new WorkingQuorum(voters.size() > configured.size() / 2 ? voters : List.of());
    }

    private static boolean works(ServerStatus status) {
        StorageReport storage = status.storage();
        return storage == null || (storage.isUsable() && storage.pendingMillis() < MAX_PENDING_MILLIS);
    }

    /** Returns the voter that leads, or null if none does. */
    @Nullable
    Leadership leader() {
        return voters.stream()
                .filter(status -> status.raft().leader().equals(status.id()))
                .findFirst()
                .map(status -> new Leadership(status.raft().lastTerm(), status.id(), false))
                .orElse(null);
    }

    /** Returns whether a quorum follows one of these voters, counting only servers that report on their disks. */
    boolean isProven() {
        Leadership leader = leader();
        return leader != null
                && voters.stream()
                                .filter(status -> status.storage() != null
                                        && status.raft().leader().equals(leader.leaderId()))
                                .count()
                        > voters.getFirst().raft().voters().size() / 2;
    }
}
