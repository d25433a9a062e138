package dev.praetor.agent.join;

import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Pool;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.JoinTables;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Brings the enrolled nodes in the Raft snapshot up to date when the gossip keys change. Until it has a leader, a
 * restarted server hands out its keys based on that snapshot. An older one would admit a revoked node, and reject a
 * server that the quorum needs. Owned by one thread.
 */
final class KeyRotationSnapshot implements Routine {

    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final EnrolledAgent agent;
    private final Pool lan;
    private List<String> coveredKeys;

    KeyRotationSnapshot(EnrolledAgent agent, Pool lan) {
        this.agent = agent;
        this.lan = lan;
        coveredKeys = lan.keys();
    }

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        Consensus consensus = agent.consensus().get();
        List<String> keys = lan.keys();
        if (consensus == null
                || keys.equals(coveredKeys)
                || consensus.leadership().leaderId().isEmpty()) {
            return INTERVAL;
        }
        StateSnapshot state = consensus.snapshot();
        if (consensus.stats().lastSnapshotIndex() + state.offset()
                < state.table(JoinTables.NODES).lastChange()) {
            consensus.takeSnapshot().await();
        }
        coveredKeys = keys;
        return INTERVAL;
    }
}
