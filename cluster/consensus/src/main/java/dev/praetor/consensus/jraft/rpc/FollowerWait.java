package dev.praetor.consensus.jraft.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/**
 * Measures how long the leader has been waiting for one follower: the time since the first heartbeat that no response
 * has followed. The idle time between heartbeats does not count, so a healthy follower's value is its round-trip time,
 * whatever the heartbeat interval is. Thread-safe; the caller supplies the time.
 */
final class FollowerWait {

    @GuardedBy("this")
    private boolean waiting;

    @GuardedBy("this")
    private long sinceNanos;

    @GuardedBy("this")
    private long lastFailureNanos;

    /** Records a response to a heartbeat, and returns the nanoseconds that the leader waited for it. */
    synchronized long responded(long sentNanos, long nowNanos, Duration timeout) {
        long waited = nowNanos - start(sentNanos, timeout);
        waiting = false;
        return waited;
    }

    /** Records a failed heartbeat, and returns the nanoseconds that the leader has waited so far. */
    synchronized long failed(long sentNanos, long nowNanos, Duration timeout) {
        sinceNanos = start(sentNanos, timeout);
        waiting = true;
        lastFailureNanos = nowNanos;
        return nowNanos - sinceNanos;
    }

    /**
     * Returns when the wait began: at the first of a series of failed heartbeats, or else when this one was sent. A
     * leader retries quickly, so failures before a long gap belong to another term or membership and do not count.
     */
    @GuardedBy("this")
    private long start(long sentNanos, Duration timeout) {
        return waiting && sentNanos - lastFailureNanos <= 2 * timeout.toNanos() ? sinceNanos : sentNanos;
    }
}
