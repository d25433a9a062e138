package dev.praetor.server.snapshot;

import java.time.Instant;

/**
 * The lowest index at which a cluster may continue after it has restored another cluster's snapshot. Pure.
 *
 * <p>Clients may have seen indexes that the snapshot does not show, and the lost history may itself have jumped, in a
 * recovery, a takeover or an earlier rebuild. A fixed skip cannot cover that. A skip that grows with the snapshot's age
 * fails too: a second attempt with a newer snapshot would end below the first. Only the clock orders all these histories,
 * so the index follows it, at a rate that no cluster sustains.
 */
final class RebuildIndex {

    private static final long EPOCH_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long PER_MILLISECOND = 100;

    /** Whatever the clock says, an index must stay exact as a JSON number, which has 53 bits. */
    private static final long MAX = 1L << 50;

    private RebuildIndex() {}

    static long at(long wallMillis) {
        return (Math.clamp(wallMillis, EPOCH_MILLIS, EPOCH_MILLIS + MAX / PER_MILLISECOND) - EPOCH_MILLIS)
                * PER_MILLISECOND;
    }
}
