package dev.praetor.server.dispatch;

import dev.praetor.consensus.CommitListener;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Change;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Notifies blocking queries when token permissions may have changed, coalescing bursts of changes. Called on the apply
 * thread.
 */
public final class AclChanges implements CommitListener {

    private final Executor executor;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final GuardedCalls calls;

    /** @param executor rechecks the blocking queries */
    public AclChanges(GuardedCalls calls, Executor executor) {
        this.calls = calls;
        this.executor = executor;
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        for (Change<?> change : changes.changes()) {
            // No blocking query can be using a token that did not exist.
            boolean newToken = change.table() == AclTables.TOKENS && change.before() == null;
            if (AclTables.PERMISSION_TABLES.contains(change.table()) && !newToken) {
                replaced(snapshot);
                return;
            }
        }
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        if (scheduled.compareAndSet(false, true)) {
            executor.execute(() -> {
                scheduled.set(false);
                calls.permissionsChanged();
            });
        }
    }
}
