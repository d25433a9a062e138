package dev.praetor.state.kv;

import dev.praetor.base.Bytes;

/** Linear-time substring search on bytes (Knuth-Morris-Pratt). Immutable. */
public final class ByteSearch {

    private final Bytes part;
    /** The failure function: for each match length, the next shorter match that ends at the same position. */
    private final int[] shorter;

    public ByteSearch(Bytes part) {
        this.part = part;
        this.shorter = new int[part.length() + 1];
        int matched = 0;
        for (int length = 2; length <= part.length(); length++) {
            matched = extended(matched, part.at(length - 1));
            shorter[length] = matched;
        }
    }

    /** Returns the offset of the first occurrence at or after {@code from}, or -1. */
    int find(Bytes text, int from) {
        int matched = 0;
        for (int at = from; at < text.length() && matched < part.length(); at++) {
            matched = extended(matched, text.at(at));
            if (matched == part.length()) {
                return at + 1 - matched;
            }
        }
        return part.isEmpty() ? from : -1;
    }

    /**
     * Returns the match length after one more byte.
     *
     * @param matched the previous length, which may be the full pattern because occurrences can overlap
     */
    public int extended(int matched, byte next) {
        int length = matched == part.length() ? shorter[matched] : matched;
        while (length > 0 && part.at(length) != next) {
            length = shorter[length];
        }
        return part.at(length) == next ? length + 1 : 0;
    }
}
