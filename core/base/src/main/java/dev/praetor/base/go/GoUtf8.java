package dev.praetor.base.go;

import java.nio.charset.StandardCharsets;

/** Decodes UTF-8 like Go: each invalid byte becomes one U+FFFD. */
public final class GoUtf8 {

    private GoUtf8() {}

    public static String decode(byte[] bytes, int from, int to) {
        if (from == to) {
            // Most fields of a stored row are empty, and a new object for each would add a third to its memory.
            return "";
        }
        if (isValid(bytes, from, to)) {
            return new String(bytes, from, to - from, StandardCharsets.UTF_8);
        }
        StringBuilder text = new StringBuilder(to - from);
        int at = from;
        while (at < to) {
            int size = characterLength(bytes, at, to);
            if (size == 0) {
                text.append('\ufffd');
                at++;
            } else {
                text.append(new String(bytes, at, size, StandardCharsets.UTF_8));
                at += size;
            }
        }
        return text.toString();
    }

    /** Whether the range is valid UTF-8. */
    public static boolean isValid(byte[] bytes, int from, int to) {
        return firstInvalid(bytes, from, to) == to;
    }

    /** Returns the index of the first invalid byte, or {@code to} if there is none. */
    public static int firstInvalid(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            if (bytes[at] >= 0) {
                at++;
                continue;
            }
            int size = characterLength(bytes, at, to);
            if (size == 0) {
                return at;
            }
            at += size;
        }
        return to;
    }

    /** Returns the length in bytes of the character at an index, or 0 if it is invalid. */
    public static int characterLength(byte[] bytes, int at, int to) {
        int first = bytes[at] & 0xff;
        if (first < 0x80) {
            return 1;
        }
        if (first < 0xc2 || first > 0xf4) {
            return 0;
        }
        int size = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
        if (at + size > to) {
            return 0;
        }
        int second = bytes[at + 1] & 0xff;
        int lowest = first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80;
        int highest = first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf;
        if (second < lowest || second > highest) {
            return 0;
        }
        for (int index = 2; index < size; index++) {
            if ((bytes[at + index] & 0xc0) != 0x80) {
                return 0;
            }
        }
        return size;
    }
}
