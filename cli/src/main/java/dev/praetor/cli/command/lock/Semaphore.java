package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.format.GoPath;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A lock with several holders. Each contender acquires a key named after its session, and a coordinating key lists the
 * holders. The keys' flags are the magic value that all Consul clients use.
 */
final class Semaphore extends HeldLock {

    static final String FLAGS = "16210313421097356768";

    private final String prefix;
    private final String key;
    private final long limit;

    Semaphore(LockStore store, String prefix, long limit, LockSettings settings) {
        super(store, settings);
        this.prefix = prefix;
        this.key = GoPath.join(prefix, ".lock");
        this.limit = limit;
    }

    @Override
    boolean acquire() throws LockException, InterruptedException {
        String id = createSession("delete");
        contend(id);
        long started = System.nanoTime();
        String index = "";
        while (!Thread.interrupted()) {
            Duration wait = settings.remaining(started);
            if (wait.isNegative()) {
                return false;
            }
            LockStore.QueryResult result =
                    list(new LockStore.QueryOptions(index, LockSettings.waitParameter(wait), false));
            SemaphoreContents contents = contents(result).withoutDeadHolders(result.entries());
            if (contents.limit() != limit) {
                throw new LockException(
                        "semaphore limit conflict (lock: " + contents.limit() + ", local: " + limit + ")");
            }
            if (contents.isFull()) {
                index = result.index();
                continue;
            }
            LockEntry entry = find(result);
            if (write(contents.with(id), entry)) {
                return true;
            }
            // Another contender changed the key first. Read it again.
            index = "";
        }
        throw new InterruptedException();
    }

    private void contend(String id) throws LockException {
        if (!LockException.attempt("make contender entry", () -> store.acquire(GoPath.join(prefix, id), id, FLAGS))) {
            throw new LockException("failed to make contender entry: <nil>");
        }
    }

    private LockStore.QueryResult list(LockStore.QueryOptions options) throws LockException {
        return LockException.attempt("read prefix", () -> store.list(prefix, options));
    }

    private @Nullable LockEntry find(LockStore.QueryResult result) {
        return result.entries().stream()
                .filter(entry -> entry.key().equals(key))
                .findFirst()
                .orElse(null);
    }

    private SemaphoreContents contents(LockStore.QueryResult result) throws LockException {
        LockEntry entry = find(result);
        if (entry == null) {
            return SemaphoreContents.parse(new byte[0], limit);
        }
        if (!entry.flags().equals(FLAGS)) {
            throw new LockException("Existing key does not match semaphore use");
        }
        return SemaphoreContents.parse(entry.value(), limit);
    }

    private boolean write(SemaphoreContents contents, @Nullable LockEntry before) throws LockException {
        return LockException.attempt(
                "update lock",
                () -> store.write(key, contents.encode(), FLAGS, before == null ? "0" : before.modifyIndex()));
    }

    @Override
    LockStore.QueryResult query(LockStore.QueryOptions options) throws ClientException {
        return store.list(prefix, options);
    }

    @Override
    boolean isHeldBy(String id, LockStore.QueryResult result) throws LockException {
        return contents(result).withoutDeadHolders(result.entries()).holders().contains(id);
    }

    @Override
    void unlock(String id) throws LockException {
        try {
            while (!removeHolder(id)) {
                // Another contender changed the key first. Retry.
            }
            store.delete(GoPath.join(prefix, id));
        } catch (ClientException e) {
            throw new LockException(String.valueOf(e.getMessage()));
        }
    }

    private boolean removeHolder(String id) throws LockException, ClientException {
        LockEntry entry = store.get(key, LockStore.QueryOptions.NONE).first();
        SemaphoreContents contents = SemaphoreContents.parse(entry == null ? new byte[0] : entry.value(), limit);
        return !contents.holders().contains(id) || write(contents.without(id), entry);
    }

    @Override
    boolean destroy() throws LockException {
        LockStore.QueryResult result = list(LockStore.QueryOptions.NONE);
        LockEntry entry = find(result);
        if (entry == null) {
            return true;
        }
        if (!contents(result).withoutDeadHolders(result.entries()).holders().isEmpty()) {
            return false;
        }
        return LockException.attempt("remove semaphore", () -> store.deleteCas(entry));
    }
}
