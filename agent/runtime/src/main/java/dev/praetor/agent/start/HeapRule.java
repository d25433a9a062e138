package dev.praetor.agent.start;

/**
 * Paces collections so that memory tracks live data, as it does in Consul: one is due when heap usage exceeds the live
 * size by half, plus a fixed allowance. The live size is the lowest usage since the last collection, because G1 frees
 * memory in several steps after it has marked the heap.
 *
 * <p>Usage does not rise when a burst ends and its data becomes garbage, so a heap that has grown can also be collected
 * periodically. Not thread-safe.
 */
final class HeapRule {

    /** The garbage always tolerated, in bytes. Below this, a collection is not worth its cost. */
    static final long ALLOWANCE = 64L << 20;

    /** The number of samples between periodic collections. */
    static final int PERIOD = 12;

    private long live;
    private long samples;

    /** Records the heap usage and returns whether a collection is due. */
    boolean isDue(long used) {
        samples++;
        live = Math.min(live, used);
        return used > live + live / 2 + ALLOWANCE;
    }

    /** Returns whether a periodic collection is due for a heap that is this much larger than it was at the start. */
    boolean mayShrink(long growth) {
        return samples >= PERIOD && growth > ALLOWANCE / 2;
    }

    /** Records the heap usage after a collection. */
    void collected(long used) {
        live = used;
        samples = 0;
    }
}
