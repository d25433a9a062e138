package dev.praetor.server.leader;

import dev.praetor.model.wire.Unsigned;

/** Receives metrics on leader tasks and replication. Called from any thread; must return quickly. */
@FunctionalInterface
public interface LeaderObserver {

    /** Ignores all events. */
    LeaderObserver NONE = (work, tookNanos) -> {};

    /** The kinds of work and their metric names (metrics.md section 2). */
    enum Work {
        BARRIER("leader.barrier"),
        RECONCILE("leader.reconcile"),
        RECONCILE_MEMBER("leader.reconcileMember"),
        REAP_TOMBSTONES("leader.reapTombstones"),
        INVALIDATE_SESSION("session_ttl.invalidate");

        private final String metric;

        Work(String metric) {
            this.metric = metric;
        }

        public String metric() {
            return metric;
        }
    }

    /** Records the duration of a unit of work. */
    void recordDuration(Work work, long tookNanos);

    /**
     * Called when one kind of object has been replicated up to an index of the primary datacenter.
     *
     * @param kind the name used in metrics, such as {@code acl-policies}
     */
    default void replicated(String kind, @Unsigned long index) {}

    /** Called when replication of a kind failed in whole or in part. */
    default void replicationFailed(String kind) {}

    /** Called when no round follows, because this server has lost its leadership or has no replication token. */
    default void replicationStopped(String kind) {}
}
