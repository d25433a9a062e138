package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.RenewedSession;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A lock with a single holder: a key acquired by a session. The key's flags are the magic value that all Consul clients
 * use.
 */
final class Mutex implements HeldLock {

    static final String FLAGS = "3304740253564472344";

    /** How long to wait before retrying while a lock delay is in effect. */
    private static final Duration LOCK_DELAY_RETRY = Duration.ofSeconds(5);

    private final LockStore store;
    private final String key;
    private final LockSettings settings;
    private @Nullable RenewedSession session;

    Mutex(LockStore store, String key, LockSettings settings) {
        this.store = store;
        this.key = key;
        this.settings = settings;
    }

    @Override
    public boolean acquire() throws LockException, InterruptedException {
        RenewedSession currentSession = store.createSession(settings.sessionName(), "");
        session = currentSession;
        long started = System.nanoTime();
        String index = "";
        while (true) {
            Duration wait = settings.remaining(started);
            if (wait.isNegative()) {
                return false;
            }
            LockStore.QueryResult result =
                    read(new LockStore.QueryOptions(index, LockSettings.waitParameter(wait), false));
            LockEntry entry = result.first();
            if (entry != null && !entry.flags().equals(FLAGS)) {
                throw new LockException("Existing key does not match lock use");
            }
            if (entry != null && entry.session().equals(currentSession.id())) {
                return true;
            }
            if (entry != null && !entry.session().isEmpty()) {
                index = result.index();
                continue;
            }
            if (tryAcquire(currentSession.id())) {
                return true;
            }
            LockStore.QueryResult after = read(LockStore.QueryOptions.NONE);
            LockEntry holder = after.first();
            if (holder != null && !holder.session().isEmpty()) {
                index = after.index();
                continue;
            }
            index = "";
            Thread.sleep(settings.timeout().isZero() || wait.compareTo(LOCK_DELAY_RETRY) > 0 ? LOCK_DELAY_RETRY : wait);
        }
    }

    private LockStore.QueryResult read(LockStore.QueryOptions options) throws LockException {
        try {
            return store.get(key, options);
        } catch (ClientException e) {
            throw new LockException("failed to read lock: " + e.getMessage());
        }
    }

    private boolean tryAcquire(String id) throws LockException {
        try {
            return store.acquire(key, id, FLAGS);
        } catch (ClientException e) {
            throw new LockException("failed to acquire lock: " + e.getMessage());
        }
    }

    @Override
    public void awaitLoss() throws InterruptedException {
        RenewedSession currentSession = session;
        if (currentSession == null) {
            return;
        }
        new LossMonitor(settings.monitorRetries()).awaitLoss(options -> store.get(key, options), result -> {
            LockEntry entry = result.first();
            return entry != null && entry.session().equals(currentSession.id());
        });
    }

    @Override
    public void release() throws LockException {
        RenewedSession currentSession = session;
        if (currentSession == null) {
            return;
        }
        try {
            store.release(key, currentSession.id(), FLAGS);
        } catch (ClientException e) {
            throw new LockException("failed to release lock: " + e.getMessage());
        } finally {
            abandon();
        }
    }

    @Override
    public boolean destroy() throws LockException {
        LockEntry entry = read(LockStore.QueryOptions.NONE).first();
        if (entry == null) {
            return true;
        }
        if (!entry.flags().equals(FLAGS)) {
            throw new LockException("Existing key does not match lock use");
        }
        if (!entry.session().isEmpty()) {
            return false;
        }
        try {
            return store.deleteCas(entry);
        } catch (ClientException e) {
            throw new LockException("failed to remove lock: " + e.getMessage());
        }
    }

    @Override
    public void abandon() {
        RenewedSession currentSession = session;
        session = null;
        if (currentSession != null) {
            currentSession.close();
        }
    }
}
