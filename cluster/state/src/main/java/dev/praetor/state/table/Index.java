package dev.praetor.state.table;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A secondary index of a table. */
public final class Index<R> {

    private final int position;
    private final Function<R, byte @Nullable []> key;
    private final boolean metered;

    Index(int position, Function<R, byte @Nullable []> key, boolean metered) {
        this.position = position;
        this.key = key;
        this.metered = metered;
    }

    /** Returns its position among the table's indexes. */
    int position() {
        return position;
    }

    /** Returns a row's unique key, or null if the index omits the row. */
    byte @Nullable [] key(R row) {
        return key.apply(row);
    }

    /** Returns the heap bytes that an entry adds to its table's estimate. */
    long heapBytes(byte @Nullable [] entryKey) {
        return entryKey == null || !metered ? 0 : HeapSize.TREE_ENTRY + entryKey.length;
    }
}
