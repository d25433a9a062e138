package dev.praetor.agent.start;

/**
 * Paces collections so that memory tracks live data, as it does in Consul: one is due when heap usage exceeds the live
 * size by half, plus a fixed allowance. The live size is the lowest usage since the last collection, because G1 frees
 * memory in several steps after it has marked the heap.
 *
 * <p>A client agent's collection stops its requests for 100 ms or more, so it has its own rule. While it is idle, it uses a
 * smaller allowance, because the usual one is more than its live data, and every machine runs a client agent. While it is
 * busy, it uses a larger one unless it is short of memory. Not thread-safe.
 */
final class HeapRule {

    /** The garbage always tolerated, in bytes. Below this, a collection is not worth its cost. */
    static final long ALLOWANCE = 64L << 20;

    /** The garbage that an idle client agent tolerates, in bytes. It includes the young generation. */
    static final long IDLE_ALLOWANCE = 16L << 20;

    /** The garbage that a busy client agent tolerates, in bytes. The maximum heap is no bound: it can be many gigabytes. */
    static final long BUSY_ALLOWANCE = 128L << 20;

    /** An agent is idle while it uses less than this share of a core, which is about 20 requests a second. */
    static final double IDLE_LOAD = 0.02;

    private long live;

    /** Records the heap usage and returns whether a collection is due. */
    boolean isDue(long used) {
        return exceeds(used, ALLOWANCE);
    }

    /**
     * Like {@link #isDue}, for a client agent.
     *
     * @param limit the maximum heap size
     * @param load the share of a core that the process has used since the last call
     */
    boolean isDueOnClient(long used, long limit, double load) {
        if (load < IDLE_LOAD) {
            return exceeds(used, IDLE_ALLOWANCE);
        }
        return exceeds(used, used > limit / 2 ? ALLOWANCE : BUSY_ALLOWANCE);
    }

    private boolean exceeds(long used, long allowance) {
        live = Math.min(live, used);
        return used > live + live / 2 + allowance;
    }

    /** Records the heap usage after a collection. */
    void collected(long used) {
        live = used;
    }
}
