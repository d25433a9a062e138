package dev.praetor.server.replication;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.server.leader.LeaderObserver;
import java.util.concurrent.Executor;

/**
 * What copying works with.
 *
 * @param consensus of this datacenter, where copies are written
 * @param executor the leader's, which runs one task at a time
 * @param figures learns how copying goes
 */
public record ReplicationTools(
        PrimarySettings settings,
        Primary primary,
        Consensus consensus,
        Clock clock,
        Timers timers,
        Executor executor,
        LeaderObserver figures) {

    /** The same tools with the executor of one duty. */
    ReplicationTools on(Executor dutyExecutor) {
        return new ReplicationTools(settings, primary, consensus, clock, timers, dutyExecutor, figures);
    }
}
