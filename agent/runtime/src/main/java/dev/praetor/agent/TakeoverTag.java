package dev.praetor.agent;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.cluster.EstablishedTag;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.state.migration.MigrationStateModule;
import java.time.Duration;

/** Marks a cluster that has taken over from Consul as established, also after a restart. Thread-safe. */
record TakeoverTag(Consensus raft, GossipPools gossip, Timers timers) {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    void start() {
        raft.onLeadership(_ -> check());
    }

    /** A restarted follower learns of its leader before it has applied the phase. */
    private void check() {
        boolean caughtUp = raft.hasCaughtUp();
        StoredMigration stored = MigrationStateModule.read(raft.snapshot());
        if (stored != null && stored.isIn(MigrationRecord.ACTIVE)) {
            gossip.advertise(EstablishedTag.TAG, EstablishedTag.VALUE);
        } else if (!caughtUp && !raft.leadership().leaderId().isEmpty()) {
            timers.schedule(RETRY_DELAY, this::check);
        }
    }
}
