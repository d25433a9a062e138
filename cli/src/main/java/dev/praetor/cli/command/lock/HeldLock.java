package dev.praetor.cli.command.lock;

/**
 * One use of a lock: acquire, monitor, release and destroy, in that order. All methods block. {@link #awaitLoss} may
 * run concurrently with the others.
 */
interface HeldLock {

    /**
     * Blocks until the lock is acquired.
     *
     * @return false on timeout
     * @throws LockException if the lock cannot be acquired by waiting
     */
    boolean acquire() throws LockException, InterruptedException;

    /** Blocks until the lock is lost or its state can no longer be determined. */
    void awaitLoss() throws InterruptedException;

    void release() throws LockException;

    /**
     * Deletes the lock's key unless another session holds it.
     *
     * @return false if the lock is in use
     */
    boolean destroy() throws LockException;

    /** Abandons the attempt, in any state. */
    void abandon();
}
