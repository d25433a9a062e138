package dev.praetor.state.acl;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Computes the Raft indexes of written rows. */
final class RowIndexes {

    private RowIndexes() {}

    /**
     * Returns the indexes for a row that the current command writes.
     *
     * @param existing the indexes of the replaced row; {@code null} for a new row
     */
    static RaftIndex of(@Nullable RaftIndex existing, Transaction transaction) {
        return new RaftIndex(existing == null ? transaction.index() : existing.createIndex(), transaction.index());
    }
}
