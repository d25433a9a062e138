package dev.praetor.server.endpoint.kv;

import dev.praetor.model.wire.Unsigned;

/** The index of the latest key deletion. Written by the apply thread and read by any thread. */
public final class DeletionMark {

    private volatile @Unsigned long newest;

    public void recordDeletion(@Unsigned long index) {
        newest = index;
    }

    @Unsigned
    long newest() {
        return newest;
    }
}
