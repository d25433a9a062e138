package dev.praetor.cli.command.lock;

import dev.praetor.cli.command.LockKey;
import java.time.Duration;
import java.util.Map;

/**
 * A lock with a single holder: a key acquired by a session. The key's flags are the magic value that all Consul clients
 * use.
 */
final class Mutex extends HeldLock {

    static final String FLAGS = LockKey.FLAGS;

    private final String key;

    Mutex(LockStore store, String key, LockSettings settings) {
        super(store, settings);
        this.key = key;
    }

    @Override
    Map<String, ?> sessionFields() {
        return Map.of();
    }

    @Override
    boolean lock(String id) throws LockException, InterruptedException {
        long started = System.nanoTime();
        String index = "";
        boolean delayed = false;
        while (true) {
            Duration wait = settings.remaining(started);
            if (wait.isNegative()) {
                return false;
            }
            LockStore.QueryResult result = awaitChange(index, wait, delayed);
            if (result == null) {
                index = "";
                continue;
            }
            LockEntry entry = result.first();
            if (entry != null && !entry.isMutex()) {
                throw new LockException("Existing key does not match lock use");
            }
            if (entry != null && entry.session().equals(id)) {
                return true;
            }
            if (entry != null && !entry.session().isEmpty()) {
                index = result.index();
                delayed = false;
                continue;
            }
            if (LockException.attempt("acquire lock", () -> store.acquire(key, id, FLAGS))) {
                return true;
            }
            // Another contender was faster, or a lock delay is running.
            index = result.index();
            delayed = true;
        }
    }

    @Override
    LockStore.QueryResult query(LockStore.QueryOptions options) throws LockException {
        return LockException.attempt("read lock", () -> store.get(key, options));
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
        LockEntry entry = query(LockStore.QueryOptions.NONE).first();
        if (entry == null) {
            return true;
        }
        if (!entry.isMutex()) {
            throw new LockException("Existing key does not match lock use");
        }
        if (!entry.session().isEmpty()) {
            return false;
        }
        return LockException.attempt("remove lock", () -> store.deleteCas(entry));
    }
}
