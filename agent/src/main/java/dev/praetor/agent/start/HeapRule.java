package dev.praetor.agent.start;

/**
 * Triggers a full collection when heap usage exceeds twice the live size plus a fixed allowance. This matches Go's
 * {@code GOGC=100}, so memory tracks live data as it does in Consul. Not thread-safe.
 */
final class HeapRule {

    /** The garbage always tolerated, in bytes. Below this, a collection is not worth its cost. */
    static final long ALLOWANCE = 64L << 20;

    private long live;

    /** Returns whether a collection is due at this heap usage. */
    boolean isDue(long used) {
        return used > 2 * live + ALLOWANCE;
    }

    /** Records the heap usage after a collection. */
    void collected(long used) {
        live = used;
    }
}
