package dev.praetor.server;

import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.CommitListener;
import dev.praetor.server.auth.AclChanges;
import dev.praetor.server.history.CheckHistory;
import dev.praetor.server.leader.DeletionMark;
import dev.praetor.server.leader.LockDelayTracker;
import dev.praetor.server.leader.StateReplacement;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.Tombstones;
import dev.praetor.state.session.LockDelays;

/**
 * Passes commits to all listeners on the apply thread. Lock delays start before the watchers of a lock are woken. A
 * failing listener does not affect the others.
 */
record CommitFeed(
        Watches watches,
        LockDelayTracker lockDelays,
        DeletionMark deletions,
        StateReplacement replacement,
        AclChanges acl,
        CheckHistory history,
        LogObserver log)
        implements CommitListener {

    private static final String LOCK_DELAYS = "lock_delays";
    private static final String HISTORY = "check_history";
    private static final String WATCHES = "watches";
    private static final String ACL = "acl_changes";

    @Override
    public void applied(Command command, long waitedNanos, long tookNanos) {
        Tasks.run(HISTORY, () -> history.applied(waitedNanos >= 0));
        log.applied(command, waitedNanos, tookNanos);
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        Tasks.run(LOCK_DELAYS, () -> LockDelays.from(changes).forEach(lockDelays::start));
        Tasks.run("tombstone_reaper", () -> {
            if (Tombstones.leftBy(changes)) {
                deletions.deleted(snapshot.index());
            }
        });
        Tasks.run(HISTORY, () -> history.committed(snapshot, changes));
        Tasks.run(WATCHES, () -> watches.committed(snapshot, changes));
        Tasks.run(ACL, () -> acl.committed(changes));
        log.batchApplied();
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        Tasks.run(LOCK_DELAYS, lockDelays::clear);
        deletions.deleted(snapshot.index());
        Tasks.run("leader", replacement::happened);
        Tasks.run(HISTORY, () -> history.replaced(snapshot));
        Tasks.run(WATCHES, () -> watches.replaced(snapshot));
        Tasks.run(ACL, acl::replaced);
    }
}
