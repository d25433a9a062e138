package dev.praetor.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The changes that the servers have recorded, by default during the last seven days.
 *
 * {@snippet lang = java :
 * History.KeyChanges app = client.history().keys("app/");
 * Change latest = app.list(1).get(0);
 * app.rollBackTo(latest.index() - 1);
 * }
 *
 * <p>A token sees the changes to the objects that it may read. With Consul, every call
 * throws a {@link RefusedException}. Thread-safe.
 */
public interface History {

    /**
     * Selects the changes to the keys under a prefix.
     *
     * @param prefix the key prefix, such as {@code app/}
     * @return the selection
     */
    KeyChanges keys(String prefix);

    /**
     * Selects the changes to the instances of a service and to their service checks.
     *
     * @param name the service name, such as {@code web}
     * @return the selection
     */
    Changes service(String name);

    /** A selection of changes. */
    interface Changes {

        /**
         * Adds the trials of {@code kv sync -canary} that involve the selected keys or service. Each has one change
         * for its start and one for its end.
         *
         * <p>Trials expire with the catalog's changes, so a follower of keys may not be able to start as far back.
         *
         * @return the wider selection
         */
        Changes withTrials();

        /**
         * Returns all recorded changes. Use {@link #list(int)} if there may be many.
         *
         * @return the changes, newest first
         */
        default List<Change> list() {
            return list(Integer.MAX_VALUE);
        }

        /**
         * Returns the latest changes.
         *
         * @param limit the maximum number of changes, at least 1
         * @return the changes, newest first
         */
        List<Change> list(int limit);

        /**
         * Calls a listener once for each change after this method returns, in order. Unlike a watch, it skips nothing,
         * and it catches up after an outage.
         *
         * @param listener the listener; it runs on a thread of its own and may block
         * @return a future to cancel in order to stop; it fails if the listener throws, the token is rejected, the
         *     client is closed, or the servers dropped a change before it was delivered
         */
        CompletableFuture<Void> follow(Consumer<? super Change> listener);

        /**
         * Like {@link #follow(Consumer)}, but starts after an index.
         *
         * @param index the index of the last write that the caller has processed completely
         * @param listener the listener
         * @return a future to cancel in order to stop
         */
        CompletableFuture<Void> follow(long index, Consumer<? super Change> listener);
    }

    /** The changes to the keys under a prefix. */
    interface KeyChanges extends Changes {

        /**
         * Restores the keys to their state after the write with an index, in one new write. It restores values and
         * flags, recreates deleted keys and deletes newer ones. To undo a change, pass its index minus one.
         *
         * @param index the index to return to
         * @return the number of keys that changed
         * @throws RefusedException if a key is locked or not writable, or the old values are no longer recorded
         * @throws IllegalArgumentException if the prefix is empty
         */
        int rollBackTo(long index);
    }
}
