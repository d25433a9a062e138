package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.RenewedSession;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One use of a lock: acquire, monitor, release and destroy, in that order. All methods block. {@link #awaitLoss} may
 * run concurrently with the others.
 */
abstract class HeldLock {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    final LockStore store;
    final LockSettings settings;
    private @Nullable RenewedSession session;

    HeldLock(LockStore store, LockSettings settings) {
        this.store = store;
        this.settings = settings;
    }

    /**
     * Blocks until the lock is acquired.
     *
     * @return false on timeout
     * @throws LockException if the lock cannot be acquired by waiting
     */
    abstract boolean acquire() throws LockException, InterruptedException;

    /** Reads the lock's keys. */
    abstract LockStore.QueryResult query(LockStore.QueryOptions options) throws ClientException;

    abstract boolean isHeldBy(String sessionId, LockStore.QueryResult result) throws LockException;

    abstract void unlock(String sessionId) throws LockException;

    /**
     * Deletes the lock's key unless another session holds it.
     *
     * @return false if the lock is in use
     */
    abstract boolean destroy() throws LockException;

    /** Creates the session that will hold the lock, and returns its ID. */
    final String createSession(String behavior) throws LockException {
        RenewedSession created = store.createSession(settings.sessionName(), behavior);
        session = created;
        return created.id();
    }

    /** Blocks until the lock is lost or its state can no longer be determined. Tolerates brief agent failures. */
    final void awaitLoss() throws InterruptedException {
        RenewedSession current = session;
        String index = "";
        long retriesLeft = settings.monitorRetries();
        while (current != null) {
            try {
                LockStore.QueryResult result = query(new LockStore.QueryOptions(index, "", true));
                if (!isHeldBy(current.id(), result)) {
                    return;
                }
                index = result.index();
                retriesLeft = settings.monitorRetries();
            } catch (LockException unreadable) {
                return;
            } catch (ClientException failure) {
                // Only a connection failure or a 5xx response may be transient.
                if (retriesLeft == 0 || (failure.status() != 0 && failure.status() < 500)) {
                    return;
                }
                retriesLeft--;
                index = "";
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    final void release() throws LockException {
        RenewedSession current = session;
        try {
            if (current != null) {
                unlock(current.id());
            }
        } finally {
            abandon();
        }
    }

    /** Abandons the attempt, in any state. */
    final void abandon() {
        RenewedSession current = session;
        session = null;
        if (current != null) {
            current.close();
        }
    }
}
