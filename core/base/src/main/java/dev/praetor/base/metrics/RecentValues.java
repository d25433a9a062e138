package dev.praetor.base.metrics;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A ring buffer of a distribution's recent values and their times, for quantiles. Thread-safe; a value read while being
 * overwritten may have its successor's time.
 */
final class RecentValues {

    private static final int CAPACITY = 512;

    private final AtomicInteger next = new AtomicInteger();
    private final AtomicLongArray values = new AtomicLongArray(CAPACITY);
    private final AtomicLongArray times = new AtomicLongArray(CAPACITY);

    void add(double value, long nanoTime) {
        int at = next.getAndIncrement() & CAPACITY - 1;
        values.setPlain(at, Double.doubleToRawLongBits(value));
        // 0 marks an empty slot.
        times.setRelease(at, nanoTime == 0 ? 1 : nanoTime);
    }

    /** Returns the values no older than {@code ageNanos}, sorted. */
    double[] since(long nowNanos, long ageNanos) {
        double[] found = new double[CAPACITY];
        int count = 0;
        for (int i = 0; i < CAPACITY; i++) {
            long time = times.getAcquire(i);
            if (time != 0 && nowNanos - time <= ageNanos) {
                found[count++] = Double.longBitsToDouble(values.getPlain(i));
            }
        }
        double[] sorted = Arrays.copyOf(found, count);
        Arrays.sort(sorted);
        return sorted;
    }
}
