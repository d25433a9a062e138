package dev.praetor.base.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Rejects a large allocation that would exhaust the heap, because an {@link OutOfMemoryError} stops the process. It
 * guards messages whose size depends on the stored data, where a fixed limit would reject results that fit.
 *
 * <p>An allocation counts twice: the serial collector needs contiguous space for it in one generation. Used memory
 * includes garbage, so a rejection is preceded by a collection. The result of a collection is reused for a while,
 * which keeps callers from forcing one after another. Thread-safe.
 */
public final class Headroom {

    /** Smaller allocations are not checked. In bytes. */
    public static final int LARGE = 256 * 1024;

    /** The heap of this process. */
    public static final Headroom PROCESS =
            new Headroom(HeapShare.heap(), HeapShare::used, Garbage::collect, System::nanoTime);

    private static final long MIN_REUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The result of a collection is reused for this many times its duration. */
    private static final int REUSE_FACTOR = 20;

    private final long heap;
    private final long limit;
    private final LongSupplier used;
    private final Runnable collector;
    private final LongSupplier nanoTime;
    private final AtomicLong rejections = new AtomicLong();

    /** Bytes in use after the last collection. */
    @GuardedBy("this")
    private long live;

    /** Bytes allowed since the last collection. */
    @GuardedBy("this")
    private long granted;

    @GuardedBy("this")
    private long reuseUntil;

    Headroom(long heap, LongSupplier used, Runnable collector, LongSupplier nanoTime) {
        this.heap = heap;
        this.limit = heap / 8 * 7;
        this.used = used;
        this.collector = collector;
        this.nanoTime = nanoTime;
        this.reuseUntil = nanoTime.getAsLong();
    }

    /**
     * Checks that an allocation fits. Call it right before allocating.
     *
     * @param purpose what needs the memory, for the error: {@code "the response"}
     * @throws MemoryLimitException if it does not fit
     */
    public void require(long bytes, String purpose) {
        if (bytes >= LARGE && !grant(bytes)) {
            rejections.incrementAndGet();
            throw MemoryLimitException.exhausted("Not enough memory for " + purpose + ": another " + bytes
                    + " bytes would exceed the limit of " + limit + " bytes, 7/8 of the agent's heap; "
                    + HeapShare.REMEDY);
        }
    }

    /** The number of allocations rejected so far. */
    public long rejections() {
        return rejections.get();
    }

    private synchronized boolean grant(long bytes) {
        boolean fits = fits(used.getAsLong(), bytes) || fitsWithoutGarbage(bytes);
        if (fits) {
            granted += bytes;
        }
        return fits;
    }

    @GuardedBy("this")
    private boolean fitsWithoutGarbage(long bytes) {
        if (!fits(0, bytes)) {
            return false;
        }
        long start = nanoTime.getAsLong();
        if (start - reuseUntil < 0) {
            if (fits(live + granted, bytes)) {
                return true;
            }
            if (live > heap / 4 * 3 && !fits(live, bytes)) {
                return false;
            }
        }
        collector.run();
        long end = nanoTime.getAsLong();
        reuseUntil = end + Math.max(MIN_REUSE_NANOS, REUSE_FACTOR * (end - start));
        live = used.getAsLong();
        granted = 0;
        return fits(live, bytes);
    }

    private boolean fits(long inUse, long bytes) {
        return bytes < Integer.MAX_VALUE - 8 && inUse + 2 * bytes <= limit;
    }
}
