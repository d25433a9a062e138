package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.consensus.RaftObserver;

/**
 * The {@code raft.*} metrics for storage, snapshots and elections, with times in milliseconds (metrics.md section 2).
 * Thread-safe.
 */
final class RaftTelemetry implements RaftObserver {

    private final Sample appends;
    private final Sample entriesWritten;
    private final Sample bytesWritten;
    private final Sample leaderAppends;
    private final Gauge leaderEntries;
    private final Sample followerAppends;
    private final Sample headTruncations;
    private final Sample tailTruncations;
    private final Sample snapshotTime;
    private final Sample persistTime;
    private final Sample restoreTime;
    private final Gauge lastRestoreTime;
    private final Sample reads;
    private final Sample readTime;
    private final Sample elections;
    private final Sample heartbeatTimeouts;
    private final Sample leaseTimeouts;

    RaftTelemetry(Metrics metrics) {
        appends = metrics.counter("raft.wal.log_appends");
        entriesWritten = metrics.counter("raft.wal.log_entries_written");
        bytesWritten = metrics.counter("raft.wal.log_entry_bytes_written");
        leaderAppends = metrics.sample("raft.leader.dispatchLog");
        leaderEntries = metrics.gauge("raft.leader.dispatchNumLogs");
        followerAppends = metrics.sample("raft.rpc.appendEntries.storeLogs");
        headTruncations = metrics.counter("raft.wal.head_truncations");
        tailTruncations = metrics.counter("raft.wal.tail_truncations");
        snapshotTime = metrics.sample("raft.snapshot.takeSnapshot");
        persistTime = metrics.sample("raft.snapshot.persist");
        restoreTime = metrics.sample("raft.fsm.restore");
        lastRestoreTime = metrics.gauge("raft.fsm.lastRestoreDuration");
        reads = metrics.counter("raft.verify_leader");
        readTime = metrics.sample("rpc.consistentRead");
        elections = metrics.counter("raft.state.candidate");
        heartbeatTimeouts = metrics.counter("raft.transition.heartbeat_timeout");
        leaseTimeouts = metrics.counter("raft.transition.leader_lease_timeout");
    }

    @Override
    public void appended(boolean leading, int entries, long bytes, long tookNanos) {
        appends.increment();
        entriesWritten.add(entries);
        bytesWritten.add((double) bytes);
        (leading ? leaderAppends : followerAppends).add(tookNanos / 1e6);
        if (leading) {
            leaderEntries.set(entries);
        }
    }

    @Override
    public void truncated(boolean front) {
        (front ? headTruncations : tailTruncations).increment();
    }

    @Override
    public void snapshotTaken(long tookNanos) {
        snapshotTime.add(tookNanos / 1e6);
    }

    @Override
    public void snapshotWritten(long tookNanos) {
        persistTime.add(tookNanos / 1e6);
    }

    @Override
    public void snapshotRead(long tookNanos) {
        restoreTime.add(tookNanos / 1e6);
        lastRestoreTime.hold(tookNanos / 1e6);
    }

    @Override
    public void readConfirmed(long tookNanos) {
        reads.increment();
        readTime.add(tookNanos / 1e6);
    }

    @Override
    public void electionStarted() {
        elections.increment();
    }

    @Override
    public void leaderContactLost() {
        heartbeatTimeouts.increment();
    }

    @Override
    public void quorumContactLost() {
        leaseTimeouts.increment();
    }
}
