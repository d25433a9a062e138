package dev.praetor.client;

/**
 * A distributed lock acquired by this client.
 *
 * {@snippet lang = java :
 * try (HeldLock lock = client.locks().acquire("jobs/nightly")) {
 *     lock.onLost(() -> System.err.println("stopping"));
 *     warehouse.store(job.run(), lock.fence());
 * }
 * }
 *
 * <p>Thread-safe.
 */
public interface HeldLock extends AutoCloseable {

    /**
     * Returns a fencing token that is greater than that of every previous holder. A store that remembers the highest
     * token it has seen can reject writes from a client that lost the lock without noticing.
     *
     * <p>Restoring an old snapshot resets the token on Consul. On Praetor it keeps increasing.
     *
     * @return the fencing token
     */
    long fence();

    /**
     * Returns whether this client still holds the lock. If someone deletes or releases the key, the client takes a
     * moment to notice.
     *
     * @return {@code false} once the lock is known to be lost, or 15 seconds after the last successful renewal was sent
     */
    boolean isHeld();

    /**
     * Registers a task to run when the lock is lost. That includes closing the client, which waits briefly for
     * the task before it releases the lock. It does not run when the lock itself is closed.
     *
     * @param task the task; it also runs if the lock is already lost
     * @return this lock
     */
    HeldLock onLost(Runnable task);

    /**
     * Returns the key that identifies the lock.
     *
     * @return the key
     */
    String key();

    /**
     * Returns the session that holds the lock.
     *
     * @return the session ID
     */
    String session();

    /** Releases the lock. Another client can acquire it immediately. */
    @Override
    void close();
}
