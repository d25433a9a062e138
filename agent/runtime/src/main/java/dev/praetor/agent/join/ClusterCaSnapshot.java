package dev.praetor.agent.join;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.JoinTables;
import java.io.IOException;
import java.time.Duration;

/**
 * Keeps the cluster CA and this node in the server's Raft snapshot, for signing without a quorum. A restarted server
 * applies its log only once there is a leader, and there is none if the servers' certificates have expired. It loads its
 * Raft snapshot regardless.
 */
record ClusterCaSnapshot(EnrolledAgent agent) implements Routine {

    private static final Duration STARTING_INTERVAL = Duration.ofMillis(100);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        Consensus consensus = agent.consensus().get();
        if (consensus == null) {
            return STARTING_INTERVAL;
        }
        StateSnapshot state = consensus.snapshot();
        ClusterAuthority authority = JoinTables.authority(state);
        if (authority == null) {
            return STARTING_INTERVAL;
        }
        EnrolledNode self = JoinTables.node(state, agent.config().get().node().name());
        if (self != null
                && consensus.stats().lastSnapshotIndex() + state.offset()
                        < Math.max(self.modifyIndex(), authority.modifyIndex())) {
            consensus.takeSnapshot().await();
        }
        return INTERVAL;
    }
}
