package dev.praetor.base.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/**
 * Frees the heap's garbage now, with any collector.
 *
 * <p>With the launcher's options for G1, {@link System#gc} only marks the heap and frees the regions without any live
 * object. The young collections that follow free the rest, but only allocation starts those. An agent that is idle, or
 * that rejects requests for lack of memory, would keep its garbage. So this class allocates until they have run. A full
 * collection would be simpler, but its pause could cost a server its leadership.
 */
public final class Garbage {

    /** G1 prepares in one collection, and spreads the old regions over at most eight more. */
    private static final int MAX_COLLECTIONS = 9;

    private static final int FILLER_BYTES = 32 * 1024;

    /** Enough for the largest young generation that the launcher chooses. */
    private static final int MAX_FILLERS = 5_000;

    @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the allocations
    private volatile byte[] filler = {};

    private Garbage() {}

    /** Blocks until the garbage is freed. */
    public static void collect() {
        System.gc();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector.getName().equals("G1 Young Generation")) {
                new Garbage().collectMarkedRegions(collector);
            }
        }
    }

    private void collectMarkedRegions(GarbageCollectorMXBean young) {
        long previous = Long.MAX_VALUE;
        for (int round = 0; round < MAX_COLLECTIONS && provoke(young); round++) {
            long used = HeapShare.used();
            if (used >= previous) {
                return;
            }
            previous = used;
        }
    }

    /** Returns whether a collection ran. */
    private boolean provoke(GarbageCollectorMXBean young) {
        long before = young.getCollectionCount();
        for (int count = 0; count < MAX_FILLERS && young.getCollectionCount() == before; count++) {
            filler = new byte[FILLER_BYTES];
        }
        return young.getCollectionCount() != before;
    }
}
