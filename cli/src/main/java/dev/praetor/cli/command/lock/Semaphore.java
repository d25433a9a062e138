package dev.praetor.cli.command.lock;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.format.GoPath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A lock with several holders. Each contender acquires a key named after its session, and a coordinating key lists the
 * holders. The keys' flags are the magic value that all Consul clients use.
 *
 * <p>A <em>dead</em> holder is still listed, but its session has ended. Its job may still be stopping, and no lock delay
 * protects the list. One does protect the holder's own key, so its slot is free once that key can be acquired. A timer
 * in the contender would not work: contenders with a short timeout would never free the slot.
 */
final class Semaphore extends HeldLock {

    static final String FLAGS = "16210313421097356768";

    private static final Pattern SESSION_ID = Pattern.compile("[\\p{XDigit}-]{36}");

    private final String prefix;
    private final String key;
    private final long limit;

    Semaphore(LockStore store, String prefix, long limit, LockSettings settings) {
        super(store, settings);
        this.prefix = prefix;
        this.key = GoPath.join(prefix, ".lock");
        this.limit = limit;
    }

    /** Other clients take a dead holder's slot immediately, so a failed node must not end the session before the job. */
    @Override
    Map<String, ?> sessionFields() {
        return Map.of("Behavior", "delete", "Checks", List.of(), "NodeChecks", List.of());
    }

    @Override
    boolean lock(String id) throws LockException, InterruptedException {
        contend(id);
        long started = System.nanoTime();
        String index = "";
        boolean delayed = false;
        while (!Thread.interrupted()) {
            Duration wait = settings.remaining(started);
            if (wait.isNegative()) {
                return false;
            }
            LockStore.QueryResult result = awaitChange(index, wait, delayed);
            if (result == null) {
                index = "";
                continue;
            }
            if (result.entries().stream().noneMatch(entry -> entry.session().equals(id))) {
                // Without its key, this contender would be a dead holder from the start. If ACLs hide it, this throws.
                contend(id);
                index = result.index();
                continue;
            }
            SemaphoreContents contents = contents(result);
            if (contents.limit() != limit) {
                throw new LockException(
                        "semaphore limit conflict (lock: " + contents.limit() + ", local: " + limit + ")");
            }
            delayed = false;
            for (String dead : contents.deadHolders(result.entries())) {
                if (isLockDelayOver(dead, id)) {
                    contents = contents.without(dead);
                } else {
                    delayed = true;
                }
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

    private boolean isLockDelayOver(String deadHolder, String id) throws LockException {
        if (!SESSION_ID.matcher(deadHolder).matches()) {
            // Anything else could name an unrelated key.
            return true;
        }
        String holderKey = GoPath.join(prefix, deadHolder);
        return LockException.attempt("check lock delay", () -> {
            boolean acquired = store.acquire(holderKey, id, FLAGS);
            if (acquired) {
                store.delete(holderKey);
            }
            return acquired;
        });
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
    LockStore.QueryResult query(LockStore.QueryOptions options) throws LockException {
        return LockException.attempt("read prefix", () -> store.list(prefix, options));
    }

    @Override
    boolean isHeldBy(String id, LockStore.QueryResult result) throws LockException {
        SemaphoreContents contents = contents(result);
        return contents.holders().contains(id)
                && !contents.deadHolders(result.entries()).contains(id);
    }

    @Override
    void unlock(String id) throws LockException {
        try {
            while (!removeHolder(id)) {
                // Another contender changed the key first. Retry.
            }
            store.delete(GoPath.join(prefix, id));
        } catch (ClientException e) {
            throw new LockException("", e);
        }
    }

    private boolean removeHolder(String id) throws LockException, ClientException {
        LockEntry entry = store.get(key, LockStore.QueryOptions.NONE).first();
        SemaphoreContents contents = SemaphoreContents.parse(entry == null ? new byte[0] : entry.value(), limit);
        return !contents.holders().contains(id) || write(contents.without(id), entry);
    }

    @Override
    boolean destroy() throws LockException {
        LockStore.QueryResult result = query(LockStore.QueryOptions.NONE);
        LockEntry entry = find(result);
        if (entry == null) {
            return true;
        }
        // Deleting the key would also free the slots of dead holders.
        if (!contents(result).holders().isEmpty()) {
            return false;
        }
        return LockException.attempt("remove semaphore", () -> store.deleteCas(entry));
    }
}
