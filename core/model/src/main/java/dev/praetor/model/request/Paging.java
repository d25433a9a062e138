package dev.praetor.model.request;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;

/**
 * Selects a part of an ordered list, or asks for its length.
 *
 * @param after the position of the last row of the previous page; empty for the first page
 * @param limit the maximum number of rows; 0 for all
 * @param count whether to return only the number of rows after {@code after}, regardless of the limit
 */
@GoStruct("Paging")
public record Paging(Bytes after, int limit, boolean count) {

    public static final int MAX_LIMIT = 10_000;

    /** All rows. */
    public static final Paging NONE = new Paging(Bytes.EMPTY, 0, false);

    /** Returns whether a page with this many rows has no room for another. */
    public boolean isFull(int rows) {
        return !count && limit > 0 && rows >= limit;
    }
}
