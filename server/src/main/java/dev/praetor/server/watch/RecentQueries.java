package dev.praetor.server.watch;

import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Approximately tracks recent reads, so that a result is cached only from its second read and a scan over many keys
 * adds no caching cost. A fixed table of hash codes. Thread-safe; a lost race costs one evaluation.
 */
final class RecentQueries {

    private static final int SLOTS = 4096;

    private final AtomicIntegerArray hashes = new AtomicIntegerArray(SLOTS);

    /** Records a read and returns whether one with the same hash code was seen recently. */
    boolean seenBefore(int hash) {
        int mixed = hash * 0x9E3779B9;
        int fingerprint = mixed == 0 ? 1 : mixed;
        int slot = (mixed >>> 16) & (SLOTS - 1);
        if (hashes.getPlain(slot) == fingerprint) {
            return true;
        }
        hashes.setPlain(slot, fingerprint);
        return false;
    }
}
