package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import java.time.Duration;

/**
 * A lock with a single holder: a key acquired by a session. The key's flags are the magic value that all Consul clients
 * use.
 */
final class Mutex extends HeldLock {

    static final String FLAGS = "3304740253564472344";

    /** How long to wait before retrying while a lock delay is in effect. */
    private static final Duration LOCK_DELAY_RETRY = Duration.ofSeconds(5);

    private final String key;

    Mutex(LockStore store, String key, LockSettings settings) {
        super(store, settings);
        this.key = key;
    }

    @Override
    boolean acquire() throws LockException, InterruptedException {
        String id = createSession("");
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
            if (entry != null && entry.session().equals(id)) {
                return true;
            }
            if (entry != null && !entry.session().isEmpty()) {
                index = result.index();
                continue;
            }
            if (LockException.attempt("acquire lock", () -> store.acquire(key, id, FLAGS))) {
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
        return LockException.attempt("read lock", () -> store.get(key, options));
    }

    @Override
    LockStore.QueryResult query(LockStore.QueryOptions options) throws ClientException {
        return store.get(key, options);
    }

    @Override
    boolean isHeldBy(String id, LockStore.QueryResult result) {
        LockEntry entry = result.first();
        return entry != null && entry.session().equals(id);
    }

    @Override
    void unlock(String id) throws LockException {
        LockException.attempt("release lock", () -> store.release(key, id, FLAGS));
    }

    @Override
    boolean destroy() throws LockException {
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
        return LockException.attempt("remove lock", () -> store.deleteCas(entry));
    }
}
