package dev.praetor.agent.limit;

/** A token bucket with a burst of ten seconds' worth of calls. The caller supplies the time. Thread-safe. */
final class TokenBucket {

    private static final int BURST_SECONDS = 10;

    private final double rate;
    private final double capacity;
    private double tokens;
    private long filledAt;

    /**
     * Creates a full bucket.
     *
     * @param rate calls per second; infinite for no limit. As in Consul, a rate below 1 allows nothing
     */
    TokenBucket(double rate, long nanoTime) {
        this.rate = rate;
        this.capacity = Math.floor(rate) * BURST_SECONDS;
        this.tokens = capacity;
        this.filledAt = nanoTime;
    }

    /** Takes a token, or returns false if the bucket is empty. */
    synchronized boolean tryAcquire(long nanoTime) {
        if (Double.isInfinite(rate)) {
            return true;
        }
        tokens = Math.min(capacity, tokens + (nanoTime - filledAt) / 1e9 * rate);
        filledAt = nanoTime;
        if (tokens < 1) {
            return false;
        }
        tokens--;
        return true;
    }
}
