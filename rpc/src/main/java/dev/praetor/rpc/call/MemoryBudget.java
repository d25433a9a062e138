package dev.praetor.rpc.call;

import java.util.concurrent.atomic.AtomicLong;

/** A memory budget that all connections of a port share for buffered data. Thread-safe. */
public final class MemoryBudget {

    private static final long MIN_BYTES = 64L << 20;

    private final long limit;
    private final AtomicLong reserved = new AtomicLong();

    public MemoryBudget(long limit) {
        this.limit = limit;
    }

    /** Returns a budget of a quarter of the maximum heap, and at least 64 MiB. */
    public static MemoryBudget ofProcess() {
        return new MemoryBudget(Math.max(MIN_BYTES, Runtime.getRuntime().maxMemory() / 4));
    }

    /** Reserves bytes. Returns false and reserves nothing if that would exceed the limit. */
    public boolean tryReserve(long bytes) {
        if (reserved.addAndGet(bytes) <= limit) {
            return true;
        }
        reserved.addAndGet(-bytes);
        return false;
    }

    /** Releases reserved bytes. */
    public void release(long bytes) {
        reserved.addAndGet(-bytes);
    }

    /** Returns the number of reserved bytes. */
    public long reserved() {
        return reserved.get();
    }
}
