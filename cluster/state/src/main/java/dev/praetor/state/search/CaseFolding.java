package dev.praetor.state.search;

import java.nio.charset.StandardCharsets;

/**
 * Folds the case of the non-ASCII letters in UTF-8 text. Offsets stay valid, because the few letters whose folded form has
 * another length, such as {@code İ}, are left alone.
 */
final class CaseFolding {

    private CaseFolding() {}

    /** Returns the argument itself if no letter changes. Bytes that are not UTF-8 are kept. */
    static byte[] foldNonAscii(byte[] text, int from) {
        byte[] copy = null;
        for (int at = from; at < text.length; at++) {
            // The first byte of a character has as many leading ones as the character has bytes.
            int length = Integer.numberOfLeadingZeros(~(text[at] << 24));
            if (length < 2 || length > 4 || at + length > text.length) {
                continue;
            }
            int letter = decode(text, at, length);
            int folded = letter < 0 ? letter : Character.toLowerCase(Character.toUpperCase(letter));
            if (folded != letter) {
                byte[] encoded = Character.toString(folded).getBytes(StandardCharsets.UTF_8);
                if (encoded.length == length) {
                    copy = copy == null ? text.clone() : copy;
                    System.arraycopy(encoded, 0, copy, at, length);
                }
            }
        }
        return copy == null ? text : copy;
    }

    /** Returns -1 if a continuation byte is missing. */
    private static int decode(byte[] text, int at, int length) {
        int letter = text[at] & (0x7f >> length);
        for (int next = at + 1; next < at + length; next++) {
            if ((text[next] & 0xc0) != 0x80) {
                return -1;
            }
            letter = (letter << 6) | (text[next] & 0x3f);
        }
        return letter;
    }
}
