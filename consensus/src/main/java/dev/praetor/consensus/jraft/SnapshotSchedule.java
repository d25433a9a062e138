package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.jraft.snapshot.SnapshotDirectory;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a member takes a Raft snapshot. A failed snapshot is retried at the next interval. Thread-safe. */
final class SnapshotSchedule {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Duration REPLACEMENT_DELAY = Duration.ofMillis(500);

    private final NodeImpl node;
    private final RaftStateMachine machine;
    private final SnapshotDirectory snapshots;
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
            SnapshotDirectory snapshots,
            Timers timers,
            RaftObserver observer) {
        this.node = node;
        this.machine = machine;
        this.snapshots = snapshots;
        this.timers = timers;
        this.observer = observer;
        directory = settings.directory();
        interval = settings.snapshotInterval();
        threshold = settings.snapshotThreshold();
    }

    synchronized void start() {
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

    /** Checks soon instead of at the next interval, because a follower is waiting for an intact snapshot. */
    void hurry() {
        reschedule(REPLACEMENT_DELAY);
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
        if (machine.isRestoreInLog()
                || snapshots.isDamaged()
                || !snapshots.error().isEmpty()
                || machine.appliedIndex() - machine.snapshotIndex() >= threshold) {
            Tasks.run("raft_snapshot", this::takeOrWarn);
        }
        reschedule(interval);
    }

    void takeOrWarn() {
        take(status -> {
            if (!status.isOk()) {
                LOG.warn("failed to take a Raft snapshot: {}", status.getErrorMsg());
            }
        });
    }

    void take(Closure done) {
        if (machine.appliedIndex() == machine.snapshotIndex()) {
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
