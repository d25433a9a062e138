package dev.praetor.state.receipt;

import dev.praetor.base.Bytes;
import dev.praetor.state.table.HeapSize;
import org.jspecify.annotations.Nullable;

/**
 * The record of an applied ticket.
 *
 * @param key the ticket's base and ID
 * @param index the index of the command
 * @param charge the bytes that the receipt counts toward the limit
 * @param result the command's encoded result; null if it was too large to keep, or has been dropped
 */
public record Receipt(
        Bytes key, long index, int charge, @Nullable Bytes result) implements HeapSize.Tracked {

    @Override
    public long heapBytes() {
        return ReceiptResults.ROW_BYTES + (result == null ? 0L : result.length());
    }
}
