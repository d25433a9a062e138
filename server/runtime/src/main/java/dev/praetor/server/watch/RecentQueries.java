package dev.praetor.server.watch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Approximately tracks recent reads, so that a result is cached only if it is read twice within about a second. A
 * result that is read less often tends to change before it is reused, and caching it only fills the old generation.
 * Thread-safe; a lost race costs one evaluation.
 */
final class RecentQueries {
    private static final int SLOTS = 4096;
    private static final int WINDOW_MILLIS = 1200;

    /** Each slot holds a fingerprint in its upper half and the wrapping time in milliseconds in its lower half. */
    private final AtomicLongArray reads = new AtomicLongArray(SLOTS);

    /** Records a read and returns whether one with the same hash code was seen recently. */
    boolean seenBefore(int hash, long nowNanos) {
        int fingerprint = hash * 0x9E3779B9 | 1;
        int slot = (fingerprint >>> 16) & (SLOTS - 1);
        int now = (int) TimeUnit.NANOSECONDS.toMillis(nowNanos);
        long previous = reads.getAndSet(slot, (long) fingerprint << Integer.SIZE | Integer.toUnsignedLong(now));
        int age = now - (int) previous;
        return (int) (previous >>> Integer.SIZE) == fingerprint && Math.abs((long) age) <= WINDOW_MILLIS;
    }
}
