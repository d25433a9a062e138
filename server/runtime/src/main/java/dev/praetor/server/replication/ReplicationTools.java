package dev.praetor.server.replication;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.settings.PrimarySettings;
import java.util.concurrent.Executor;

/**
 * The dependencies of replication.
 *
 * @param consensus the local Raft node, to which replicas are written
 * @param executor the leader's executor, which runs one task at a time
 * @param observer receives replication metrics
 */
public record ReplicationTools(
        PrimarySettings settings,
        Primary primary,
        Consensus consensus,
        Clock clock,
        Timers timers,
        Executor executor,
        LeaderObserver observer,
        ReplicationFailures failures,
        FailingEntries failingEntries) {

    /** Moves processing from other threads to the leader's executor, because there may be many objects to compare. */
    <T> Reply<T> onExecutor(Reply<T> reply) {
        PendingReply<T> result = new PendingReply<>(reply::cancel);
        reply.whenDone(outcome -> executor.execute(() -> result.complete(outcome)));
        return result;
    }

    /** Returns a copy that uses the executor of one leader task. */
    ReplicationTools withExecutor(Executor taskExecutor) {
        return new ReplicationTools(
                settings, primary, consensus, clock, timers, taskExecutor, observer, failures, failingEntries);
    }
}
