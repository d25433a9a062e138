package dev.praetor.server.recovery;

import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.model.recovery.ServerStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server's response to a later generation of its cluster. Pure. */
sealed interface GenerationStep {
    /** Returns the ID of the later generation. */
    String cluster();

    /** The server is a survivor of {@code raft recover}. */
    record AdoptDecision(String cluster, RecoveryDecision decision) implements GenerationStep {}

    /** The server is a survivor according to another server's {@code peers.json}. */
    record AdoptPeers(String cluster, ForcedPeers peers) implements GenerationStep {}

    /**
     * The server's own generation has a leader. Unlike {@code raft recover}, {@code peers.json} never checked that quorum
     * was lost, and a file on one server must not stop a working cluster. So both continue until an operator chooses.
     */
    record Dispute(String cluster) implements GenerationStep {}

    record Retire(String cluster) implements GenerationStep {}

    /** Returns the response to the latest generation among the other servers, unless that is the server's own. */
    static Optional<GenerationStep> of(String self, RaftPosition own, List<ServerStatus> others) {
        List<RaftPosition> led = Stream.concat(Stream.of(own), others.stream().map(ServerStatus::raft))
                .filter(position -> position.cluster().equals(own.cluster())
                        && !position.leader().isEmpty())
                .toList();
        return others.stream()
                .map(ServerStatus::raft)
                .filter(other -> ClusterIds.supersedes(other.cluster(), own.cluster()))
                .map(later -> toward(self, own, later, led))
                // A server that joined after the recovery does not know the survivors.
                .max(Comparator.comparingInt((GenerationStep step) -> ClusterIds.generation(step.cluster()))
                        .thenComparing(step -> !(step instanceof Retire))
                        .thenComparing(step -> !(step instanceof Dispute)));
    }

    /**
     * A server that is the only voter of a recovery should already have that generation. Its data directory must be an
     * old copy, so it cannot rejoin.
     *
     * @param led the servers of the earlier generation that have a leader
     */
    private static GenerationStep toward(String self, RaftPosition own, RaftPosition later, List<RaftPosition> led) {
        RecoveryDecision decision = decisionOf(later);
        if (decision != null) {
            return decision.survivors().contains(self) && !decision.leader().equals(self)
                    ? new AdoptDecision(later.cluster(), decision)
                    : new Retire(later.cluster());
        }
        ForcedPeers peers = later.forcedPeers();
        // A damaged server cannot be listed. It reports no log, and its repair sets its files aside.
        if (peers != null
                && (peers.survivors().contains(self) || own.lastIndex() == 0)
                && !peers.voters().equals(List.of(self))
                && led.stream().allMatch(position -> peers.voters().containsAll(position.voters()))) {
            return new AdoptPeers(later.cluster(), peers);
        }
        return led.isEmpty() || !ClusterIds.isForced(later.cluster())
                ? new Retire(later.cluster())
                : new Dispute(later.cluster());
    }

    /** Returns the decision that began a server's generation, or null if the server has none. */
    static @Nullable RecoveryDecision decisionOf(RaftPosition position) {
        RecoveryDecision decision = position.recovery();
        return decision != null && decision.cluster().equals(position.cluster()) ? decision : null;
    }
}
