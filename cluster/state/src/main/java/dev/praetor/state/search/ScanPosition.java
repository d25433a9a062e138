package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import java.util.Arrays;

/**
 * A position in the scan order.
 *
 * @param row a row key, which need not exist
 */
record ScanPosition(SearchCategory kind, Bytes row) implements Comparable<ScanPosition> {

    @Override
    public int compareTo(ScanPosition other) {
        int kinds = kind.compareTo(other.kind);
        return kinds == 0 ? row.compareTo(other.row) : kinds;
    }

    /** Returns whether this position is after the given row. */
    boolean isAfter(SearchCategory other, byte[] key) {
        return kind == other ? Arrays.compareUnsigned(row.array(), key) > 0 : kind.compareTo(other) > 0;
    }
}
