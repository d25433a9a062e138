package dev.praetor.cli.command.lock;

import dev.praetor.cli.command.DeniedReads;
import dev.praetor.cli.command.RenewedSession;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One use of a lock: acquire, monitor, release and destroy, in that order.
 *
 * <p>A single error does not end a lock. It is lost when the servers say so, after lasting {@link DeniedReads}, or when
 * its {@link RenewedSession} is no longer confirmed.
 *
 * <p>Counted from the last successful renewal, the job gets SIGTERM after 15 seconds and SIGKILL after 20, and the lock
 * delay keeps the next holder out for at least 22.
 */
abstract class HeldLock {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** Includes two seconds for the signals to take effect. */
    private static final Duration LOCK_DELAY = RenewedSession.TTL.plus(GRACE).plusSeconds(2);

    final LockStore store;
    final LockSettings settings;
    private volatile @Nullable RenewedSession session;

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
    final boolean acquire() throws LockException, InterruptedException {
        Map<String, Object> fields = new HashMap<>(sessionFields());
        fields.put("LockDelay", LOCK_DELAY.toSeconds() + "s");
        RenewedSession created = store.createSession(settings.sessionName(), fields);
        session = created;
        boolean acquired = lock(created.id());
        if (acquired && !created.isConfirmed()) {
            throw new LockException("session " + created.id() + " was not renewed in time; check the agent and retry");
        }
        return acquired;
    }

    /** Returns the session's settings that differ between the kinds of lock. */
    abstract Map<String, ?> sessionFields();

    /** Waits until the session holds the lock. Returns false on timeout. */
    abstract boolean lock(String sessionId) throws LockException, InterruptedException;

    /** Reads the lock's keys. */
    abstract LockStore.QueryResult query(LockStore.QueryOptions options) throws LockException;

    abstract boolean isHeldBy(String sessionId, LockStore.QueryResult result) throws LockException;

    abstract void unlock(String sessionId) throws LockException;

    /**
     * Deletes the lock's key unless another session holds it.
     *
     * @return false if the lock is in use
     */
    abstract boolean destroy() throws LockException;

    private RenewedSession session() {
        return Objects.requireNonNull(session);
    }

    /**
     * Sends a contender's blocking query. Returns null if it failed and should be repeated.
     *
     * @param delayed whether a lock delay may be running; its end wakes no query, so the wait is short
     */
    final LockStore.@Nullable QueryResult awaitChange(String index, Duration maxWait, boolean delayed)
            throws LockException, InterruptedException {
        RenewedSession current = session();
        Duration wait = delayed && maxWait.compareTo(RETRY_DELAY) > 0 ? RETRY_DELAY : maxWait;
        try {
            return query(new LockStore.QueryOptions(index, LockSettings.waitParameter(wait), false));
        } catch (LockException failure) {
            pauseOrThrow(current, failure);
            return null;
        }
    }

    private static void pauseOrThrow(RenewedSession current, LockException failure)
            throws LockException, InterruptedException {
        if (!failure.isTemporary() || !current.isConfirmed()) {
            throw failure;
        }
        Thread.sleep(RETRY_DELAY);
    }

    /** Starts to monitor the lock, and returns a future that completes when it is lost or released. */
    final CompletableFuture<Void> monitor() {
        String id = session().id();
        CompletableFuture<Void> loss = session().whenUnconfirmed();
        Thread monitor = Thread.ofVirtual().name("lock-monitor").start(() -> {
            try {
                LockStore.QueryResult result = queryUntilSuccess("");
                while (isHeldBy(id, result)) {
                    result = queryUntilSuccess(result.index());
                }
            } catch (LockException | InterruptedException over) {
                // The key is no longer a lock or cannot be read, or the session has ended.
            } finally {
                loss.complete(null);
            }
        });
        return loss.thenRun(monitor::interrupt);
    }

    private LockStore.QueryResult queryUntilSuccess(String firstIndex) throws LockException, InterruptedException {
        DeniedReads denials = new DeniedReads(store.clock());
        for (String index = firstIndex; ; index = "") {
            try {
                return query(new LockStore.QueryOptions(index, "", true));
            } catch (LockException failure) {
                if (denials.isLostAfter(failure.status())) {
                    throw failure;
                }
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    /** Returns whether a whole TTL has passed without a successful renewal. */
    final boolean isOverdue() {
        return !session().remaining().isPositive();
    }

    /** Returns how long the job may take to stop. That is less than usual if this process noticed the loss late. */
    final Duration grace() {
        return Duration.ofMillis(Math.clamp(GRACE.plus(session().remaining()).toMillis(), 0, GRACE.toMillis()));
    }

    /**
     * Releases the lock, and waits for an agent that is restarting. Only this session's claim is removed, and the session
     * is never used again, so a late copy of a request changes nothing.
     */
    final void release() throws LockException {
        RenewedSession current = session();
        // Renewals can succeed while writes fail, so the session alone does not limit the attempts.
        long retries = RenewedSession.TTL.toMillis() / RETRY_DELAY.toMillis();
        try {
            while (true) {
                try {
                    unlock(current.id());
                    return;
                } catch (LockException failure) {
                    if (retries-- == 0) {
                        throw failure;
                    }
                    pauseOrThrow(current, failure);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LockException("interrupted");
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
