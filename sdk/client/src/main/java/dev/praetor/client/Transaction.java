package dev.praetor.client;

/**
 * A group of writes that are applied atomically.
 *
 * {@snippet lang = java :
 * Versioned<String> owner = client.keys().read(Key.text("app/owner")).orElseThrow();
 * client.transaction()
 *         .unchanged(owner)
 *         .put("app/color", "green")
 *         .delete("app/old-color")
 *         .commit();
 * }
 *
 * <p>Nothing is sent until {@link #commit} or {@link #tryCommit} is called. A transaction can have at most 128
 * operations. Not thread-safe.
 */
public interface Transaction {

    /**
     * Adds a write of a string.
     *
     * @param key the key name
     * @param value the value to store
     * @return this transaction
     */
    Transaction put(String key, String value);

    /**
     * Adds a write of a value.
     *
     * @param <T> the value type
     * @param key the key
     * @param value the value to store
     * @return this transaction
     */
    <T> Transaction put(Key<T> key, T value);

    /**
     * Adds a check-and-set write. The transaction fails if the key has been modified since it was read. A document
     * is {@linkplain Key#edit edited}, so it keeps its field names and unknown fields.
     *
     * @param <T> the value type
     * @param seen the result of an earlier {@link Keys#read}
     * @param value the value to store
     * @return this transaction
     */
    <T> Transaction replace(Versioned<T> seen, T value);

    /**
     * Adds the deletion of a key. The key does not have to exist.
     *
     * @param key the key name
     * @return this transaction
     */
    Transaction delete(String key);

    /**
     * Adds the condition that a key has not been modified since it was read.
     *
     * @param seen the result of an earlier {@link Keys#read}
     * @return this transaction
     */
    Transaction unchanged(Versioned<?> seen);

    /**
     * Adds the condition that a lock is still held. The servers evaluate the condition, not this client.
     *
     * @param lock the lock that must be held
     * @return this transaction
     */
    Transaction under(HeldLock lock);

    /**
     * Commits the transaction.
     *
     * @throws RefusedException if an operation fails; nothing is written, and the message lists each failed operation
     */
    void commit();

    /**
     * Commits the transaction if all of its conditions hold.
     *
     * @return {@code true} if it was committed, {@code false} if a condition does not hold and nothing was written
     * @throws RefusedException if it fails for another reason, such as a missing permission
     */
    boolean tryCommit();
}
