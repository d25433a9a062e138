package dev.praetor.agent.start;

/**
 * Periodically decides whether the heap is large enough for the live data, measured after the last full collection. The
 * launcher's JVM options terminate the process when an allocation fails, but a nearly full heap can cause GC thrashing
 * long before that. Not thread-safe.
 */
final class HeapWatch {

    /** The number of consecutive samples dominated by GC after which the process exits. */
    static final int EXHAUSTED_CHECKS = 6;

    /** The action to take after a sample. */
    enum Verdict {
        FINE,
        /** Live data fills three quarters of the heap. Repeated only after it has dropped below two thirds. */
        WARN,
        /** The heap is exhausted. */
        END
    }

    private boolean warned;
    private int thrashingSamples;
    private long lastSampleMillis;
    private long lastGcMillis;

    /**
     * @param now the monotonic time in milliseconds
     */
    HeapWatch(long now) {
        lastSampleMillis = now;
    }

    /**
     * Evaluates a sample.
     *
     * @param liveBytes the live data in bytes
     * @param limit the maximum heap size in bytes
     * @param gcMillis the total GC time in milliseconds
     * @param now the monotonic time in milliseconds
     */
    Verdict check(long liveBytes, long limit, long gcMillis, long now) {
        boolean busy = (gcMillis - lastGcMillis) * 10 >= (now - lastSampleMillis) * 9;
        thrashingSamples = busy && liveBytes >= limit / 10 * 9 ? thrashingSamples + 1 : 0;
        lastGcMillis = gcMillis;
        lastSampleMillis = now;
        if (thrashingSamples >= EXHAUSTED_CHECKS) {
            return Verdict.END;
        }
        if (liveBytes < limit / 3 * 2) {
            warned = false;
        }
        if (warned || liveBytes < limit / 4 * 3) {
            return Verdict.FINE;
        }
        warned = true;
        return Verdict.WARN;
    }
}
