package dev.praetor.state.kv;

import dev.praetor.base.Bytes;

/** Linear-time substring search on bytes (Knuth-Morris-Pratt). Immutable. */
public final class ByteSearch {

    private final Bytes pattern;
    /** The failure function: for each match length, the next shorter match that ends at the same position. */
    private final int[] failure;

    public ByteSearch(Bytes pattern) {
        this.pattern = pattern;
        this.failure = new int[pattern.length() + 1];
        int matched = 0;
        for (int length = 2; length <= pattern.length(); length++) {
            matched = advance(matched, pattern.at(length - 1));
            failure[length] = matched;
        }
    }

    /** Returns the offset of the first occurrence at or after {@code from}, or -1. */
    int find(Bytes text, int from) {
        int matched = 0;
        for (int offset = from; offset < text.length() && matched < pattern.length(); offset++) {
            matched = advance(matched, text.at(offset));
            if (matched == pattern.length()) {
                return offset + 1 - matched;
            }
        }
        return pattern.isEmpty() ? from : -1;
    }

    /**
     * Returns the match length after one more byte.
     *
     * @param matched the previous length, which may be the full pattern because occurrences can overlap
     */
    public int advance(int matched, byte next) {
        int length = matched == pattern.length() ? failure[matched] : matched;
        while (length > 0 && pattern.at(length) != next) {
            length = failure[length];
        }
        return pattern.at(length) == next ? length + 1 : 0;
    }
}
