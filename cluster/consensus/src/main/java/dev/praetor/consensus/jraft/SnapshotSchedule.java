package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.error.RaftError;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.snapshot.SnapshotDirectory;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.RocksLog;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a member takes a Raft snapshot. A failed snapshot is retried at the next interval. Thread-safe. */
final class SnapshotSchedule implements RocksLog.Healer {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Duration REPLACEMENT_DELAY = Duration.ofMillis(500);

    private final NodeImpl node;
    private final RaftStateMachine machine;
    private final SnapshotDirectory snapshots;
    private final RocksLog log;
    private final Path directory;
    private final Timers timers;
    private final RaftObserver observer;

    @GuardedBy("this")
    private Duration interval;

    @GuardedBy("this")
    private long threshold;

    /** Null unless the schedule is running. */
    @GuardedBy("this")
    private Timers.@Nullable Timeout next;

    SnapshotSchedule(
            JRaftSettings settings,
            NodeImpl node,
            RaftStateMachine machine,
            RaftFiles files,
            Timers timers,
            RaftObserver observer) {
        this.node = node;
        this.machine = machine;
        snapshots = files.snapshots;
        log = files.log;
        this.timers = timers;
        this.observer = observer;
        directory = settings.directory();
        interval = settings.snapshotInterval();
        threshold = settings.snapshotThreshold();
    }

    synchronized void start() {
        log.healWith(this);
        next = timers.schedule(interval, this::tick);
    }

    synchronized void stop() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    synchronized void configure(Duration newInterval, long newThreshold) {
        threshold = newThreshold;
        if (!newInterval.equals(interval)) {
            interval = newInterval;
            reschedule(interval);
        }
    }

    @Override
    public long appliedIndex() {
        // JRaft's index includes configuration entries, but advances only after a whole batch.
        return Math.max(
                machine.appliedIndex(), new UnlockedNode(node).positions(0).applied());
    }

    @Override
    public long snapshotIndex() {
        return machine.snapshotIndex();
    }

    /** Checks soon instead of at the next interval, because a file is damaged and a follower may be waiting. */
    @Override
    public void hurry() {
        // The caller may hold a JRaft lock that a tick is waiting for.
        timers.schedule(Duration.ZERO, () -> reschedule(REPLACEMENT_DELAY));
    }

    private synchronized void reschedule(Duration delay) {
        if (next != null) {
            next.cancel();
            next = timers.schedule(delay, this::tick);
        }
    }

    private synchronized void tick() {
        if (next == null) {
            return;
        }
        // RocksDB keeps creating files with its own permissions.
        Thread.startVirtualThread(() -> PrivateFiles.restrictTree(directory));
        if (log.unreadableIndex() > 0) {
            Tasks.run("raft_snapshot", () -> take(this::dropUnreadableEntries));
        } else if (machine.isRestoreInLog()
                || snapshots.isDamaged()
                || !snapshots.error().isEmpty()
                || machine.appliedIndex() - machine.snapshotIndex() >= threshold) {
            Tasks.run("raft_snapshot", this::takeOrWarn);
        }
        reschedule(interval);
    }

    /** JRaft usually keeps the entries since the previous snapshot. If this one failed, that one may be enough. */
    private void dropUnreadableEntries(Status snapshot) {
        warnIfFailed(snapshot);
        boolean busy = snapshot.getRaftError() == RaftError.EBUSY;
        if (!busy && log.unreadableIndex() <= Position.of(snapshots.latest()).index()) {
            new UnlockedNode(node).log().clearBufferedLogs();
        } else if (busy || snapshot.isOk()) {
            hurry();
        }
    }

    void takeOrWarn() {
        take(SnapshotSchedule::warnIfFailed);
    }

    private static void warnIfFailed(Status status) {
        if (!status.isOk()) {
            LOG.warn("failed to take a Raft snapshot: {}", status.getErrorMsg());
        }
    }

    void take(Closure done) {
        if (machine.appliedIndex() == machine.snapshotIndex() && log.unreadableIndex() == 0 && !snapshots.isDamaged()) {
            done.run(Status.OK());
            return;
        }
        long begin = System.nanoTime();
        node.snapshot(status -> {
            if (status.isOk()) {
                observer.snapshotTaken(System.nanoTime() - begin);
            }
            done.run(status);
        });
    }
}
