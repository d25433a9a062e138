package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import dev.praetor.state.kv.ByteSearch;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A search string, matched ignoring case, in time linear in the input. Immutable. */
final class SearchText {

    private final int length;
    private final boolean isAscii;
    private final byte first;
    private final byte firstUpperCase;
    private final ByteSearch search;

    /** @param text not empty */
    SearchText(String text) {
        byte[] lower = CaseFolding.foldNonAscii(text.getBytes(StandardCharsets.UTF_8), 0);
        for (int position = 0; position < lower.length; position++) {
            lower[position] = lower(lower[position]);
        }
        length = lower.length;
        isAscii = length == text.length();
        first = lower[0];
        firstUpperCase = first >= 'a' && first <= 'z' ? (byte) (first - ('a' - 'A')) : first;
        search = new ByteSearch(Bytes.wrap(lower));
    }

    private static byte lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? (byte) (letter + ('a' - 'A')) : letter;
    }

    /** Returns the quality of the match, or {@code null} if there is none. */
    @Nullable
    MatchQuality quality(String text) {
        return quality(SearchField.name(text));
    }

    @Nullable
    MatchQuality quality(SearchField field) {
        return quality(field.bytes(), field.from(), find(field.bytes(), field.from()));
    }

    /**
     * Returns the quality of a match in bytes.
     *
     * @param from the start offset
     * @param position the result of {@link #find}
     */
    private @Nullable MatchQuality quality(byte[] in, int from, int position) {
        if (position < 0) {
            return null;
        }
        if (position == from) {
            return in.length - from == length ? MatchQuality.EQUAL : MatchQuality.BEGINNING;
        }
        return beginsWord(in, position) ? MatchQuality.WORD : MatchQuality.INSIDE;
    }

    /** Returns the offset of the best match, the first among equals, or -1. */
    int find(byte[] text, int from) {
        byte[] in = isAscii ? text : CaseFolding.foldNonAscii(text, from);
        int found = -1;
        int matched = 0;
        for (int offset = from; offset < in.length; offset++) {
            if (matched == 0) {
                offset = firstLetter(in, offset);
                if (offset == in.length) {
                    break;
                }
            }
            matched = search.advance(matched, lower(in[offset]));
            if (matched == length) {
                int position = offset + 1 - length;
                if (position == from || beginsWord(in, position)) {
                    return position;
                }
                found = found < 0 ? position : found;
            }
        }
        return found;
    }

    /** Returns the next offset where a match could start. */
    private int firstLetter(byte[] in, int from) {
        int offset = from;
        while (offset < in.length && in[offset] != first && in[offset] != firstUpperCase) {
            offset++;
        }
        return offset;
    }

    /** Returns whether no letter or digit precedes an offset. Non-ASCII bytes count as letters. */
    private static boolean beginsWord(byte[] in, int position) {
        byte before = lower(in[position - 1]);
        return before >= 0 && !(before >= 'a' && before <= 'z') && !(before >= '0' && before <= '9');
    }
}
