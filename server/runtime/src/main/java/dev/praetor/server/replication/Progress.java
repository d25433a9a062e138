package dev.praetor.server.replication;

import dev.praetor.model.wire.Unsigned;

/**
 * How much of the primary's history the replica is known to contain. Both are indexes of the primary.
 *
 * @param listed every change up to this index has been replicated
 * @param newest the newest change that has been replicated. It exceeds {@code listed} if an object changed between the
 *     list and the fetch
 */
record Progress(@Unsigned long listed, @Unsigned long newest) {

    /** The progress of a new leader, and after a failed round, which may have written anything. */
    static final Progress UNKNOWN = new Progress(0, 0);

    boolean isKnown() {
        return listed != 0;
    }

    /** Returns the index for a blocking query that ends at the first list that is both changed and recent enough. */
    @Unsigned
    long blockingIndex() {
        return newest == listed ? listed : newest - 1;
    }

    /** Returns whether the replica may contain changes that a list at this index lacks. */
    boolean isAheadOf(@Unsigned long index) {
        return Long.compareUnsigned(newest, index) > 0;
    }

    /** Returns the progress after an object with this modify index has been replicated. */
    Progress including(@Unsigned long index) {
        return Long.compareUnsigned(index, newest) > 0 ? new Progress(listed, index) : this;
    }
}
