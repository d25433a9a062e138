package dev.praetor.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Distributed locks and leader election.
 *
 * {@snippet lang = java :
 * try (HeldLock lock = client.locks().acquire("jobs/nightly")) {
 *     client.transaction().under(lock).put("jobs/nightly/last", "done").commit();
 * }
 * }
 *
 * <p>A holder loses its lock when the key no longer names its session, for example because someone deleted the key.
 * So does a holder that cannot reach the cluster: it considers the lock lost 15 seconds after the last renewal, and
 * other clients can acquire it some time later. Guard writes that must be exclusive with {@link Transaction#under} or
 * {@link HeldLock#fence}. Thread-safe.
 */
public interface Locks {

    /**
     * Acquires a lock, waiting until it is available.
     *
     * @param key the key that identifies the lock
     * @return the lock; close it to release it
     * @throws RefusedException if the token lacks a permission, or the servers reject the key
     */
    HeldLock acquire(String key);

    /**
     * Acquires a lock if it becomes available within the given time.
     *
     * @param key the key that identifies the lock
     * @param timeout the maximum time to wait; zero to try once
     * @return the lock, or empty if the wait timed out
     * @throws RefusedException if the token lacks a permission, or the servers reject the key
     */
    Optional<HeldLock> tryAcquire(String key, Duration timeout);

    /**
     * Takes part in a leader election until the result is closed. The task runs on its own thread while this client is
     * the leader. It is interrupted when leadership is in doubt, and called again the next time this client is elected.
     * An error, such as a missing permission, is logged, and the candidate keeps trying.
     *
     * {@snippet lang = java :
     * AutoCloseable candidate = client.locks().lead("jobs/leader", lock -> {
     *     while (lock.isHeld()) {
     *         System.out.println("leading with fence " + lock.fence());
     *     }
     * });
     * }
     *
     * @param key the key that identifies the election
     * @param task the leader's work; returning from it gives up leadership
     * @return a handle that gives up leadership and leaves the election when closed
     */
    AutoCloseable lead(String key, Consumer<HeldLock> task);
}
