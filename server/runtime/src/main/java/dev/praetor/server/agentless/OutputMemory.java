package dev.praetor.server.agentless;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.text.Excerpt;
import dev.praetor.state.table.HeapSize;

/**
 * Bounds the check outputs that a server holds outside the catalog, where the quota does not see them. A status is never
 * lost, but its output may be.
 *
 * <p>The output of an unchanged status may stay in memory for good, because heartbeats write only changes. Such outputs
 * may therefore fill only part of the pool. The rest is for outputs that explain a change, which are released as soon
 * as they are written. Guarded by its owner.
 */
public final class OutputMemory {

    /** Replaces an output for which there is no room at all. */
    static final String DROPPED = "(output dropped: the server's memory for check outputs is full)";

    /** The characters that are kept of a truncated output. */
    private static final int SHORT_OUTPUT = 128;

    private static final String TRUNCATED = " (truncated: the server's memory for check outputs is full)";

    private final HeapPool pool;

    public OutputMemory() {
        this(HeapShare.CHECK_OUTPUTS.bytes());
    }

    public OutputMemory(long limit) {
        pool = HeapPool.of(HeapShare.CHECK_OUTPUTS, limit);
    }

    /** Counts the output of a change or failure, truncated if necessary. The caller must release the result. */
    public String hold(String output) {
        long size = size(output);
        if (pool.tryReserve(size, size)) {
            return output;
        }
        String truncated = truncate(output);
        pool.add(size(truncated));
        return truncated;
    }

    /** Counts the output of an unchanged status, truncated or dropped if necessary. The caller must release the result. */
    String holdRoutine(String output) {
        if (reserveWithin(output, pool.limit() / 2)) {
            return output;
        }
        String truncated = truncate(output);
        return reserveWithin(truncated, pool.limit() / 4 * 3) ? truncated : DROPPED;
    }

    private boolean reserveWithin(String output, long limit) {
        long size = size(output);
        return size == 0 || (pool.reserved() + size <= limit && pool.tryReserve(size, size));
    }

    public void release(String held) {
        pool.release(size(held));
    }

    public void releaseAll() {
        pool.release(pool.reserved());
    }

    private static String truncate(String output) {
        return output.length() <= SHORT_OUTPUT + TRUNCATED.length()
                ? output
                : Excerpt.of(output, SHORT_OUTPUT) + TRUNCATED;
    }

    @SuppressWarnings("ReferenceEquality") // Only the constant itself takes no memory.
    private static long size(String output) {
        return output == DROPPED ? 0 : HeapSize.of(output);
    }
}
