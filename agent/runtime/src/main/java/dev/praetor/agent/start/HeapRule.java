package dev.praetor.agent.start;

/**
 * Paces collections so that memory tracks live data, as it does in Consul: one is due when heap usage exceeds the live
 * size by half, plus a fixed allowance. The live size is the lowest usage since the last collection, because G1 frees
 * memory in several steps after it has marked the heap. Not thread-safe.
 */
final class HeapRule {

    /** The garbage always tolerated, in bytes. Below this, a collection is not worth its cost. */
    static final long ALLOWANCE = 64L << 20;

    private long live;

    /** Records the heap usage and returns whether a collection is due. */
    boolean isDue(long used) {
        live = Math.min(live, used);
        return used > live + live / 2 + ALLOWANCE;
    }

    /** Records the heap usage after a collection. */
    void collected(long used) {
        live = used;
    }
}
