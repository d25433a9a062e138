package dev.praetor.bench.load;

import java.util.Arrays;

/** Records every latency sample, in nanoseconds. Not thread-safe. */
public final class Latencies {

    private long[] nanos = new long[1 << 12];
    private int count;

    public void add(long value) {
        if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * count);
        }
        nanos[count++] = value;
    }

    public int count() {
        return count;
    }

    public void clear() {
        count = 0;
    }

    /** Returns the nearest-rank percentile for a quantile between 0 and 1, or 0 if there are no samples. */
    public long percentileNanos(double quantile) {
        if (count == 0) {
            return 0;
        }
        long[] sorted = Arrays.copyOf(nanos, count);
        Arrays.sort(sorted);
        return sorted[Math.clamp((long) Math.ceil(quantile * count) - 1, 0, count - 1)];
    }
}
