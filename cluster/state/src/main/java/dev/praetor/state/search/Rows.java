package dev.praetor.state.search;

import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.tree.OrderedTree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Matching and visibility for the rows of one kind. Used by one search. */
interface Rows<R> {

    /** Returns the rows in scan order. */
    OrderedTree<R> tree();

    /**
     * Returns {@code key} if the caller may see the row. Otherwise returns a later key up to which all rows are hidden,
     * or {@code null} if all remaining rows are.
     *
     * @param key the row's key; must increase from call to call
     */
    byte @Nullable [] visibleFrom(byte[] key, R row);

    /** Returns the number of bytes to scan in a row, excluding names. */
    default int valueBytes(R row) {
        return 0;
    }

    /** Returns the quality of the match, or {@code null} if the row does not match. */
    @Nullable
    MatchQuality matchQuality(byte[] key, R row);

    /** Describes a matching row. */
    SearchMatch match(R row);

    /** Returns the smallest key greater than {@code key}. */
    static byte[] next(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }
}
