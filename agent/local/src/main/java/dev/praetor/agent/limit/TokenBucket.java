package dev.praetor.agent.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;

/** A token bucket, which starts full. The caller supplies the limit and the time, so both can change. Thread-safe. */
final class TokenBucket {

    /** How far the bucket is from full. */
    @GuardedBy("this")
    private double taken;

    @GuardedBy("this")
    private long updatedAt;

    TokenBucket(long nanoTime) {
        this.updatedAt = nanoTime;
    }

    /** Takes a token, or returns false if the bucket is empty. */
    boolean tryAcquire(RateLimit limit, long nanoTime) {
        return acquireOrDelay(limit, nanoTime).isZero();
    }

    /** Takes a token and returns zero, or returns the time until one is available. */
    Duration acquireOrDelay(RateLimit limit, long nanoTime) {
        if (limit.isUnlimited()) {
            return Duration.ZERO;
        }
        synchronized (this) {
            long elapsed = Math.max(0, nanoTime - updatedAt);
            updatedAt += elapsed;
            taken = Math.max(0, Math.min(taken, (double) limit.burst()) - elapsed / 1e9 * limit.rate());
            double missing = taken + 1 - (double) limit.burst();
            if (missing > 0) {
                return Duration.ofNanos((long) Math.ceil(missing / limit.rate() * 1e9));
            }
            taken++;
            return Duration.ZERO;
        }
    }
}
