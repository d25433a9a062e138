package dev.praetor.agent.start;

/**
 * Paces collections so that memory tracks live data, as it does in Consul: one is due when heap usage exceeds the live
 * size by half, plus a fixed allowance. The live size is the lowest usage since the last collection, because G1 frees
 * memory in several steps after it has marked the heap.
 *
 * <p>That allowance is more than a typical client agent's live data, and every machine runs one. So a client agent also
 * collects early, with a smaller allowance, but only while its pauses stay too rare to show in the 99.9th percentile of
 * latency. Not thread-safe.
 */
final class HeapRule {

    /** The garbage always tolerated, in bytes. Below this, a collection is not worth its cost. */
    static final long ALLOWANCE = 64L << 20;

    /** The garbage that an early collection tolerates, in bytes. It includes the young generation. */
    static final long EARLY_ALLOWANCE = 16L << 20;

    /** After a pause, no early collection starts for this many times its length. */
    static final int PAUSE_SPACING = 2000;

    private long live;
    private long nextEarlyMillis = Long.MIN_VALUE;

    /** Records the heap usage and returns whether a collection is due. */
    boolean isDue(long used) {
        live = Math.min(live, used);
        return used > live + live / 2 + ALLOWANCE;
    }

    /** Returns whether an early collection is due at a monotonic time. Call {@link #isDue} first. */
    boolean isDueEarly(long used, long nowMillis) {
        return used > live + live / 2 + EARLY_ALLOWANCE && nowMillis >= nextEarlyMillis;
    }

    /** Records the monotonic times at which a collection started and ended. */
    void paused(long startMillis, long endMillis) {
        nextEarlyMillis = endMillis + PAUSE_SPACING * (endMillis - startMillis);
    }

    /** Records the heap usage after a collection. */
    void collected(long used) {
        live = used;
    }
}
