package dev.praetor.server.dispatch;

import dev.praetor.state.ChangeSet;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.Change;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Notifies blocking queries when token permissions may have changed, coalescing bursts of changes. Called on the apply
 * thread.
 */
public final class AclChanges {

    private final Executor executor;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile @Nullable GuardedCalls calls;

    /**
     * @param executor rechecks the blocking queries
     */
    public AclChanges(Executor executor) {
        this.executor = executor;
    }

    /** Sets the calls to notify. Must be called before the first request is served. */
    public void attach(GuardedCalls guarded) {
        calls = guarded;
    }

    /** Handles the changes made by newly applied commands. */
    public void committed(ChangeSet changes) {
        for (Change<?> change : changes.changes()) {
            // No blocking query can be using a token that did not exist.
            boolean newToken = change.table() == AclTables.TOKENS && change.before() == null;
            if (AclTables.PERMISSION_TABLES.contains(change.table()) && !newToken) {
                replaced();
                return;
            }
        }
    }

    /** Handles a replacement of the entire state. */
    public void replaced() {
        GuardedCalls guarded = calls;
        if (guarded != null && scheduled.compareAndSet(false, true)) {
            executor.execute(() -> {
                scheduled.set(false);
                guarded.permissionsChanged();
            });
        }
    }
}
